#!/usr/bin/env python3
"""Timelines in which one kind of event comes in any number, as it does in the logs of real clusters.

    Benchmarks/crowds.py crashes 100000 > crashes.jsonl

Five nodes; A leads from the start. Every millisecond a crowd adds one step, which is one event or a few that belong together.
"""
import itertools
import json
import sys

NODES = ["A", "B", "C", "D", "E"]
CROWDS = {}


def crowd(system="raft", version=2):
    """Enters a function of the step's number that gives its events, which share its millisecond evenly.

    Files of `version` 1 can be given to old builds too.
    """

    def enter(step):
        CROWDS[step.__name__.replace("_", "-")] = (system, version, step)
        return step

    return enter


def node(number):
    return NODES[number % len(NODES)]


def follower(number):
    return NODES[1 + number % (len(NODES) - 1)]


def on(lane, event, **fields):
    return dict(node=lane, event=event, **fields)


def send(number, source, target, kind, purpose, **fields):
    return on(source, "send", message=number, to=target, type=kind, **{"class": purpose}, **fields)


def delivered(number, source, target, kind, purpose, **fields):
    return [send(number, source, target, kind, purpose, **fields), on(target, "receive", message=number)]


@crowd()
def messages(n):
    return delivered(n, "A", follower(n), "heartbeat", "append", term=1)


@crowd()
def losses(n):
    return [send(n, "A", follower(n), "heartbeat", "append", term=1), on(follower(n), "drop", message=n, cause="loss")]


@crowd()
def receipts(n):
    """Messages whose sends no log has."""
    return [on(follower(n), "receive", message=n, type="heartbeat", term=1, **{"from": "A", "class": "append"})]


@crowd(version=1)
def requests(n):
    return [on("A", "request", number=n, text=f"x={n}"), on("A", "response", number=n, succeeded=n % 7 != 0)]


@crowd()
def retries(n):
    return [on(follower(n), "request", number=n % 3, text=f"x={n % 3}")]


@crowd()
def operations(n):
    what = dict(event="operation", number=n, function="read" if n % 2 else "write", key="x", process=f"client {n % 3}")
    return [dict(what, phase=phase, value=str(n - n % 2)) for phase in ["invoke", "ok"]]


@crowd()
def commits(n):
    entry = dict(index=n + 1, term=1, value=f"x={n}")
    return [on(lane, "append", **entry) for lane in NODES[:3]] + [on("A", "commit", **entry)]


@crowd()
def commands(n):
    """From the request over a quorum of answers to the response."""
    entry = dict(index=n + 1, term=1, value=f"x={n}")
    events = [on("A", "request", number=n, text=f"x={n}"), on("A", "append", **entry, t=0)]
    for place, lane in enumerate("BC"):
        events += delivered(4 * n + 2 * place, "A", lane, "AppendEntries", "append", term=1, previous=[n, 1 if n else 0],
                            entries=[[n + 1, 1, f"x={n}"]])
        events.append(on(lane, "append", **entry))
        events += delivered(4 * n + 2 * place + 1, lane, "A", "AppendEntries reply", "ok", term=1, match=n + 1)
    return events + [on("A", "commit", **entry), on("A", "response", number=n, succeeded=True)]


@crowd()
def truncations(n):
    return [on("B", "append", index=1, term=1, value=f"x={n}"), on("B", "truncate", index=1)]


@crowd(version=1)
def leaders(n):
    return [on(node(n), "state", role="follower", term=n + 2), on(node(n + 1), "state", role="leader", term=n + 2)]


@crowd()
def elections(n):
    new, term = node(n + 1), n + 2
    events = [on(new, "state", role="candidate", term=term, code="timeout")]
    for place, voter in enumerate([node(n), node(n + 2)]):
        events += delivered(4 * n + 2 * place, new, voter, "RequestVote", "ask", term=term)
        events.append(on(voter, "state", role="follower", term=term))
        events += delivered(4 * n + 2 * place + 1, voter, new, "RequestVoteReply", "yes", term=term)
    return events + [on(new, "state", role="leader", term=term)]


@crowd()
def candidacies(n):
    return [on(follower(n), "state", role="candidate", term=n + 2, code="timeout")]


@crowd(system="")
def states(n):
    """In words that only the run's own system knows."""
    return [on(node(n), "state", role=["idle", "hungry", "eating"][n % 3])]


@crowd(version=1)
def crashes(n):
    return [on(follower(n), "crash"), on(follower(n), "restart")]


@crowd()
def failovers(n):
    new = node(n + 1)
    return [on(node(n), "crash"), on(new, "state", role="leader", term=n + 2), on(node(n), "restart")]


@crowd()
def stops(n):
    return [on(follower(n), "stop"), on(follower(n), "restart")]


@crowd()
def pauses(n):
    return [on(node(n), "pause"), on(node(n), "resume")]


def cut(n, **fields):
    return dict(event="partition", sides=[[node(n)], [other for other in NODES if other != node(n)]], **fields)


@crowd()
def cuts(n):
    return [cut(n), dict(event="heal", partition=n)]


@crowd()
def one_way_cuts(n):
    return [cut(n, oneWay=True), dict(event="heal", partition=n)]


@crowd()
def lasting_cuts(n):
    """Each lasts for a thousand steps, and stops a message."""
    lost = [send(n, node(n), node(n + 1), "heartbeat", "append"), on(node(n + 1), "drop", message=n, cause="partition")]
    return [cut(n)] + lost + ([dict(event="heal", partition=n - 1000)] if n >= 1000 else [])


@crowd()
def members(n):
    return [on("A", "membership", voters=NODES[: 3 + n % 3])]


@crowd()
def transfers(n):
    return [on(node(n), "transfer", to=node(n + 1))] + leaders(n)


@crowd()
def clocks(n):
    return [on(node(n), "clock", offset=1000 * (n % 7))]


@crowd()
def timers(n):
    return [on(node(n), "timer", phase="fired", name="election")]


@crowd(system="")
def decisions(n):
    return [on(node(n), "decide", value=f"v{n // 5}", index=n // 5 + 1)]


@crowd(system="")
def news(n):
    return [on(node(n), "learn", item=f"item {n // 5}")]


@crowd(system="store")
def writes(n):
    return [on(node(n), "learn", item=f"k{n // 5 % 50}", version=n // 5, value=str(n // 5))]


@crowd()
def detections(n):
    return [on(node(n), "detect", suspect=node(n + 1), code="silent")]


@crowd(system="")
def lies(n):
    """A tells two stories at once, and B finds it out."""
    told = [send(2 * n + place, "A", lane, "say", "gossip", detail=f"x={place}", lie="equivocate", t=0) for place, lane in
            enumerate("BC")]
    return told + [on("B", "receive", message=2 * n), on("C", "receive", message=2 * n + 1),
                   on("B", "detect", suspect="A", evidence=[2 * n, 2 * n + 1])]


@crowd()
def notes(n):
    return [on(node(n), "note", text=f"note {n}")]


@crowd()
def complaints(n):
    return [on(node(n), "note", text="slow", code=["refuses-writes", "takes-writes", "slow-disk"][n // 5 % 3])]


@crowd()
def disks(n):
    return [on(node(n), "note", text="disk", code=["disk-slow", "disk-sound", "synced"][n // 5 % 3])]


@crowd(system="swim")
def milestones(n):
    return [on(node(n), "note", text=f"declares {node(n + 1)} dead", code="declares-dead")]


@crowd()
def violations(n):
    return [on(node(n), "violation", text=f"a rule: broken {n} times", rule="a rule")]


@crowd()
def groups(n):
    group, turn = f"range {n % 4}", n // 4
    return [on(node(turn), "state", role="follower", term=turn + 2, group=group),
            on(node(turn + 1), "state", role="leader", term=turn + 2, group=group)]


def lines(name, count):
    """The lines of a timeline file with at least `count` events of the crowd `name`, in whole steps."""
    system, version, step = CROWDS[name]
    yield dict(worldline=version, system=system, unit="us", nodes=NODES)
    if system == "raft" and name != "groups":
        for lane in NODES:
            yield on(lane, "state", role="leader" if lane == "A" else "follower", term=1, t=0)
    for n in itertools.count():
        if count <= 0:
            return
        events = step(n)
        count -= len(events)
        for place, event in enumerate(events):
            # An event may say itself when in its step it happens.
            yield dict(event, t=1000 * (n + 1) + event.get("t", place * 1000 // max(len(events), 2)))


def write(name, count, file):
    for line in lines(name, count):
        print(json.dumps(line, separators=(",", ":")), file=file)


if __name__ == "__main__":
    if len(sys.argv) != 3 or sys.argv[1] not in CROWDS or not sys.argv[2].isdigit():
        sys.exit(f"usage: crowds.py CROWD COUNT; the crowds are {', '.join(CROWDS)}")
    write(sys.argv[1], int(sys.argv[2]), sys.stdout)
