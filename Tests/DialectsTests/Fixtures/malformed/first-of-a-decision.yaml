dialect: x
machine:
  states: [{state: a, enters: [{event: decide, first: true}]}]
