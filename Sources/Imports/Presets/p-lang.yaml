# Schedules of the checker of P, a language for state machines that exchange events. Machines print what they send and dequeue; from whom an
# event is follows from their vector clocks.
name: p-lang
title: schedules of the P checker, JSON with vector clocks
system: P

framings:
  - {name: machine, json: {message: type, node: details.id, clock: details.clock}, requires: [details.id]}
  - {name: sender, json: {message: type, node: details.sender, clock: details.clock}, requires: [details.sender]}
  # The clock of a monitor counts only itself. It runs in the step of the machine that it watches.
  - {name: monitor, json: {message: type, node: details.monitor}, requires: [details.monitor]}
  - {name: other, json: {message: type}, requires: [details.log]}

self-messages: true

rules:
  - name: sent
    text: SendEvent
    emit: {send: {type: '{details.event}', to: '{details.target}'}}
  - name: dequeued
    text: [DequeueEvent, ReceiveEvent]
    emit: {receive: {type: '{details.event}'}}
  - name: state
    text: [StateTransition, MonitorStateTransition]
    when: {details.isEntry: 'true'}
    emit: {role: {role: '{details.state}'}}
  - name: broken
    text: AssertionFailure
    emit: {violation: {text: '{details.error}'}}
  - {name: created, text: CreateStateMachine, emit: {note: {text: 'created by {details.creatorName}'}}}
  - {name: others, match: ., emit: []}
