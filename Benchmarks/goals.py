#!/usr/bin/env python3
"""Measures the program from outside, and prints a table of goals: `make bench`. docs/speed.md has the last one.

    Benchmarks/goals.py FOLDER [--before FOLDER] [--only WORD]... [--large]

FOLDER holds `worldline` and the benchmarks of a release build, `--before` those of another commit. The two take turns, so that a busy
machine slows both alike. Times are processor time, user and system. Where that is noise, valgrind counts instructions.
The exit status is 1 when a goal is missed.
"""
import argparse
import dataclasses
import datetime
import itertools
import os
import re
import resource
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import crowds

ROOT = Path(__file__).resolve().parent.parent
SCENARIOS = ROOT / "Benchmarks" / "Scenarios"
FIGURES = "space-time log-grid spread state-machine merkle convergence quorums commands operations chain groups post-mortem".split()
GROUPS = {}


class Refused(Exception):
    """A build cannot do what is asked: an older one, as a rule."""


class TooSlow(Exception):
    """It was ended after its seconds."""


@dataclasses.dataclass
class Cost:
    seconds: float
    bytes: int
    output: str

    def number(self, name):
        """What a benchmark prints after `name`."""
        return float(re.search(rf"{name} +([\d.,]+)", self.output)[1].replace(",", ""))


@dataclasses.dataclass
class Build:
    folder: Path

    def run(self, *arguments, program="worldline", seconds=120, prefix=(), statuses=(0,)):
        if not (self.folder / program).exists():
            raise Refused(f"there is no {self.folder / program}")
        with tempfile.TemporaryFile("w+") as output:
            process = subprocess.Popen(
                [*prefix, self.folder / program, *map(str, arguments)], stdout=output, stderr=output,
                env=dict(os.environ, WORLDLINE_CACHE=str(Path("cache").resolve())),
                preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_CPU, (seconds, seconds)))
            _, status, usage = os.wait4(process.pid, 0)
            output.seek(0)
            # Linux counts memory in kilobytes, macOS in bytes.
            memory = usage.ru_maxrss * (1 if sys.platform == "darwin" else 1024)
            cost = Cost(usage.ru_utime + usage.ru_stime, memory, output.read(100_000))
        if os.WIFSIGNALED(status):
            raise TooSlow(seconds) if cost.seconds > 0.9 * seconds else RuntimeError(f"{arguments}: {cost.output}")
        if os.WEXITSTATUS(status) not in statuses:
            raise Refused(cost.output)
        return cost

    def best(self, *arguments, **options):
        """The quickest of three runs."""
        return min((self.run(*arguments, **options) for _ in range(3)), key=lambda cost: cost.seconds)

    def instructions(self, *arguments, program="worldline"):
        """Of a copy without symbols, whose table valgrind would take long to read."""
        if not shutil.which("valgrind"):
            raise Refused("valgrind is not installed")
        subprocess.run(["strip", "-o", program, self.folder / program], check=True)
        counter = ["valgrind", "--tool=callgrind", "--callgrind-out-file=/dev/null"]
        return Build(Path.cwd()).run(*arguments, program=program, prefix=counter, seconds=3600).number("refs:")


@dataclasses.dataclass
class Goal:
    """`measure` takes a build and gives a number, which is to be at most or at least `limit`; without a limit it is only told."""

    name: str
    unit: str
    measure: object
    limit: float = None
    is_most: bool = True


def group(goals):
    """Enters a function that makes what its goals need, and gives them."""
    GROUPS[goals.__name__] = goals
    return goals


def crowd(name, count):
    path = Path(f"{name}-{count}.jsonl")
    if not path.exists():
        with path.open("w") as file:
            crowds.write(name, count, file)
    return path


def scenario(name, text):
    Path(f"{name}.yaml").write_text(text)
    return f"{name}.yaml"


def megabytes(*paths):
    return sum(Path(path).stat().st_size for path in paths) / 1e6


@group
def drawing(ours):
    def drawn(build, name, count):
        return build.run("draw", crowd(name, count), "-o", "crowd.svg", seconds=30).seconds, megabytes("crowd.svg")

    costs = {name: min(drawn(ours, name, 100_000) for _ in range(2)) for name in crowds.CROWDS}
    slowest, largest = (max(costs, key=lambda name: costs[name][place]) for place in (0, 1))
    return [
        Goal("2,000 requests drawn", "s", lambda build: drawn(build, "requests", 4_000)[0], 1),
        Goal("20,000 changes of leader, SVG", "MB", lambda build: drawn(build, "leaders", 40_000)[1], 1),
        Goal(f"10⁵ events, the slowest of {len(costs)} kinds ({slowest})", "s", lambda build: drawn(build, slowest, 100_000)[0], 1),
        Goal(f"10⁵ events, the largest SVG ({largest})", "MB", lambda build: drawn(build, largest, 100_000)[1], 1),
    ]


@group
def invariants(_):
    events = "".join(f'  - {{at: {1000 + n}ms, propose: "x={n}", to: leader}}\n' for n in range(12_800))
    proposed = scenario("proposed", f"protocol: raft\nnodes: 5\nduration: 15s\nnetwork: {{latency: 1ms..2ms}}\nevents:\n{events}")
    return [
        Goal("12,800 commands proposed to Raft: the whole `run`", "s",
             lambda build: build.run("run", proposed, "--timeline", "proposed.jsonl").seconds, 1)
    ] + [
        Goal(f"12,800 commands of clients: {name}", "s",
             lambda build, name=name: build.best(SCENARIOS / f"{name}-commands.yaml", program="RunBenchmark").number("seconds of CPU"), 1)
        for name in ["raft", "multi-paxos", "store", "attested-gossip"]
    ]


@group
def elections(_):
    def count(build):
        return build.instructions("sweep", "raft-wan", "--seeds", "0..<10000") / 1e9

    # Commit 8e5b6b2 takes 14.59 G.
    return [Goal("10,000 elections over a wide area", "G instructions", count, round(14.59 / 1.8, 2))]


@group
def engine(ours):
    def flood(build, *options):
        # The difference of two sizes leaves the start of the program out.
        small, large = (build.instructions("--messages", n, *options, program="FloodBenchmark") for n in (200_000, 1_000_000))
        return (large - small) / 800_000

    def unhashed(build):
        if build != ours:
            raise Refused("older builds ignore --no-hash")
        return flood(build, "--no-hash")

    def raft(build):
        return build.best(SCENARIOS / "raft-idle.yaml", program="RunBenchmark").number("messages per second") / 1e6

    return [
        Goal("a message of a flood, the timeline's hash included", "instructions", flood, 800),
        Goal("the same without the hash (505 in C++)", "instructions", unhashed, 800),
        Goal("Raft without clients, recorded", "M messages/s", raft, 3, is_most=False),
        Goal("gossip among 10⁶ nodes, run and described", "s",
             lambda build: build.run("run", "gossip-push-pull", "--set", "nodes=1000000", statuses=(0, 1)).seconds, 9),
    ]


def long_log(folder, minutes, repeated, example="3n-leader-kill"):
    """The logs of a real etcd cluster, and for so many minutes more a hundred lines a second like those that have `repeated` in it; without
    that, the whole outage again in every minute, in later terms."""
    source = ROOT / "examples" / "etcd" / example
    samples = (source / "n2.log").read_text().splitlines(keepends=True)
    alike = [re.split(r'(?<="ts":")[^"]+', line, maxsplit=1) for line in samples if repeated and repeated in line]
    Path(folder).mkdir()
    for log in sorted(source.glob("*.log")):
        text = log.read_text()
        first = re.search(r'"ts":"(.{16})', text)[1]
        with Path(folder, log.name).open("w") as file:
            file.write(text)
            for number in range(1, minutes):
                minute = (datetime.datetime.fromisoformat(first) + datetime.timedelta(minutes=number)).isoformat()[:16]
                if not repeated:
                    later = re.sub(r"(?<=[Tt]erm)(:? )(\d+)", lambda term: f"{term[1]}{int(term[2]) + 20 * number}", text)
                    file.write(later.replace(first, minute))
                    continue
                for ms, (before, after) in zip(range(0, 60_000, 10), itertools.cycle(alike)):
                    file.write(f"{before}{minute}:{ms // 1000:02}.{ms % 1000:03}Z{after}")
    return folder


@group
def reading(ours):
    steady = scenario("steady", "protocol: raft\nnodes: 5\nduration: 6250s\n")
    ours.run("run", steady, "-o", "steady.jsonl")

    def importing(folder):
        size = megabytes(*Path(folder).iterdir())
        return lambda build: size / build.best("import", "etcd", folder, "-o", "imported.jsonl").seconds

    return [
        Goal("a million messages read and converted", "MB/s",
             lambda build: megabytes("steady.jsonl") / build.best("convert", "steady.jsonl", "-o", "steady.wl").seconds, 300, False),
        Goal("etcd logs imported: lines that tell nothing", "MB/s", importing(long_log("dull", 25, "dial stream")), 150, False),
        Goal("etcd logs imported: a crash in every minute", "MB/s", importing(long_log("crashes", 600, None)), 150, False),
        Goal("etcd logs imported: a cut in every minute", "MB/s", importing(long_log("cuts", 1_200, None, "3n-leader-partition")), 150, False),
        Goal("etcd logs imported: every line a write", "MB/s", importing(long_log("writes", 18, "KV/Put")), 150, False),
    ]


@group
def notes(_):
    def unchanged(*options):
        def measure(build):
            folder = Path(tempfile.mkdtemp(dir="."), "notes")
            shutil.copytree(ROOT / "examples" / "notes", folder)
            build.run("notes", folder / "day-006.md")
            return build.best("notes", *options, folder / "day-006.md").seconds

        return measure

    return [Goal("`notes day-006.md`, unchanged", "s", unchanged(), 0.3), Goal("the same with `--check`", "s", unchanged("--check"), 0.3)]


def growths(build, small, large):
    """For every crowd and whatever can be made of it: how many times as long `large` events take as `small`, and how long that is."""
    for name in crowds.CROWDS:
        for verb in [["describe"], ["check"]] + [["draw", "--figure", figure, "-o", "crowd.svg"] for figure in FIGURES]:
            # A figure may have nothing to show of a crowd, or refuse so many rows; that must not take long either.
            def seconds(count, run):
                return run(*verb, crowd(name, count), seconds=20, statuses=(0, 1, 64, 65)).seconds

            short, long = seconds(small, build.run), seconds(large, build.run)
            if long > 4 * short:
                short, long = seconds(small, build.best), seconds(large, build.best)
            yield f"{name}, {verb[2] if verb[1:] else verb[0]}", long / short, long


@group
def growth(ours):
    goals = []
    for small in (4_000, 25_000):
        found = list(growths(ours, small, 4 * small))
        steepest, slowest = (max(found, key=lambda row: row[place]) for place in (1, 2))

        def known(value):
            def measure(build):
                if build != ours:
                    raise Refused("it would take hours")
                return value

            return measure

        goals.append(Goal(f"{small:,} against {4 * small:,} events, the steepest of {len(found)} ({steepest[0]})", "×", known(steepest[1]), 5))
        goals.append(Goal(f"the slowest at {4 * small:,} ({slowest[0]})", "s", known(slowest[2]), 3))
    return goals


def steps(name, timeline, first, most_drawing_bytes=None):
    """Time and memory of every step from a scenario to its verdict."""
    goals = []
    for step, arguments in [("simulated", first), ("drawn", ["draw", timeline, "-o", "large.png"]),
                            ("described", ["describe", timeline]), ("checked", ["check", timeline])]:
        costs = {}

        def cost(build, arguments=arguments, costs=costs):
            if build.folder not in costs:
                # Each build reads the file that it has written.
                own = [f"{id(build)}-{timeline}" if argument == timeline else argument for argument in arguments]
                costs[build.folder] = build.run(*own, seconds=1800)
            return costs[build.folder]

        goals.append(Goal(f"{name} {step}", "s", lambda build, cost=cost: cost(build).seconds))
        goals.append(Goal("… memory", "GiB", lambda build, cost=cost: cost(build).bytes / 2**30, most_drawing_bytes if step == "drawn" else None))
    return goals


@group
def millions(_):
    ten = scenario("ten", "protocol: raft\nnodes: 5\nduration: 62600s\n")
    return steps("10 M messages in lines", "ten.jsonl", ["run", ten, "--timeline", "ten.jsonl"], 2)


@group
def day(_):
    return steps("a day of five nodes", "day.wl", ["run", SCENARIOS / "raft-day.yaml", "--events", 200_000_000, "-o", "day.wl"])


LARGE = ["millions", "day"]


def measured(goal, build, explains=False):
    """The number, or None, and its cell. With `explains` the reason for none goes to standard error."""
    try:
        value = goal.measure(build)
    except TooSlow as limit:
        return None, f"not in {limit} s"
    except Refused as reason:
        if explains:
            print(f"{goal.name}: {reason}", file=sys.stderr)
        return None, "–"
    return value, f"{value:,.0f}" if value >= 100 else f"{value:.3g}"


def report(goal, ours, before):
    """Prints a row, and returns whether the goal is met. Both ratios are above 1 where ours is the better."""
    value, cell = measured(goal, ours, explains=True)
    old, old_cell = measured(goal, before) if before else (None, "")

    def ratio(other):
        if value is None or other is None:
            return ""
        return f"{other / value if goal.is_most else value / other:.2f}"

    is_met = value is not None and (goal.limit is None or (value <= goal.limit if goal.is_most else value >= goal.limit))
    limit = "" if goal.limit is None else f"{'≤' if goal.is_most else '≥'} {goal.limit:g}"
    cells = [goal.name, goal.unit, limit, cell, ratio(goal.limit) + ("" if is_met else " missed")]
    print("| " + " | ".join(cells + ([old_cell, ratio(old)] if before else [])) + " |", flush=True)
    return is_met


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--before", type=Path)
    parser.add_argument("--only", action="append", choices=GROUPS)
    parser.add_argument("--large", action="store_true", help="also ten million messages, and a day of a busy cluster: 20 GB of memory")
    options = parser.parse_args()
    ours, before = Build(options.folder.resolve()), options.before and Build(options.before.resolve())
    headings = ["", "unit", "goal", "ours", "ratio"] + (["before", "ratio"] if before else [])
    print("| " + " | ".join(headings) + " |\n|---|---" + "|--:" * (len(headings) - 2) + "|", flush=True)
    results = []
    for name in options.only or [name for name in GROUPS if options.large or name not in LARGE]:
        with tempfile.TemporaryDirectory() as folder:
            os.chdir(folder)
            results += [report(goal, ours, before) for goal in GROUPS[name](ours)]
            os.chdir(ROOT)
    sys.exit(0 if all(results) else 1)


if __name__ == "__main__":
    main()
