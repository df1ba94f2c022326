dialect: x
machine:
  states: [{state: a, enters: [{event: send, function: read}]}]
