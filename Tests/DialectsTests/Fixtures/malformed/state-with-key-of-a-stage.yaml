dialect: own
machine:
  states: [{role: leader, with: value}]
