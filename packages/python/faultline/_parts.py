"""Runs the parts of a sweep or a search, here or on Dask, saves them, and shows the progress.

Dask decides where a part runs, and runs it again if its worker is lost.
"""

import math
import os
import sys
from collections.abc import Callable, Generator, Iterable, Iterator, Mapping
from concurrent.futures import FIRST_COMPLETED, Executor, Future, wait
from contextlib import closing, contextmanager
from functools import partial
from itertools import islice
from typing import Protocol, TypeAlias, TypeVar

from . import _results_file
from ._results_file import FileName, Record

Part = TypeVar("Part")
Result = TypeVar("Result")

Progress: TypeAlias = bool | Callable[[int, int], object]
"""Whether to print the progress, or a function that takes how much is done, and of how much."""

# The progress is known, and the results are saved, about this often.
PARTS = 100
RUNS_OF_A_PART_MAX = 10_000
# On one machine a part runs on all cores, which wait for the last of its runs.
RUNS_OF_A_CORE_MIN = 8
# So that no thread of a cluster waits for the client.
WAITING_FOR_A_THREAD = 3
# How often workers that have joined are noticed.
POLL_SECONDS = 2.0


class Client(Protocol):
    """What is used of a `dask.distributed.Client`."""

    def get_executor(self, *, pure: bool) -> Executor:
        """The cluster, with the interface of the standard library."""

    def nthreads(self) -> Mapping[str, int]:
        """The threads of each worker."""


def part_count(runs: int, client: Client | None) -> int:
    """Into how many parts this many runs are divided."""
    if client is None:
        count = min(PARTS, runs // (RUNS_OF_A_CORE_MIN * (os.cpu_count() or 1)))
    else:
        count = min(runs, max(PARTS, _waiting_max(client)))
    return max(1, count, math.ceil(runs / RUNS_OF_A_PART_MAX))


def run_and_save(
    work: Callable[[list[str], Part], list[Record]],
    parts: Iterable[Part],
    take: Callable[[list[Record]], int],
    *,
    done: int,
    total: int,
    unit: str,
    client: Client | None,
    out: FileName | None,
    progress: Progress,
) -> None:
    """Calls `work` with more flags for the program and with each part, and saves its records.

    `take` is given them once they are saved, and returns how much they add to `done`.
    """
    # Dask starts a part for each core, so there a part takes one.
    more = [] if client is None else ["--threads=1"]
    results = _run_parts(partial(work, more), parts, client)
    with closing(results), _reporter(progress, total, unit) as report:
        report(done)
        for records in results:
            _results_file.append(out, records)
            done += take(records)
            report(done)


def _run_parts(
    work: Callable[[Part], Result], parts: Iterable[Part], client: Client | None
) -> Generator[Result, None, None]:
    """Gives each result once, as it comes. Closing the generator cancels the rest.

    Parts are taken from `parts` only when their turn is near, so a search can end them early.
    """
    if client is None:
        yield from map(work, parts)
        return
    executor, rest = client.get_executor(pure=False), iter(parts)
    waiting: set[Future[Result]] = set()
    try:
        while True:
            more = islice(rest, max(0, _waiting_max(client) - len(waiting)))
            waiting.update(executor.submit(work, part) for part in more)
            if not waiting:
                return
            done, waiting = wait(waiting, POLL_SECONDS, FIRST_COMPLETED)
            yield from (future.result() for future in done)
    finally:
        for future in waiting:
            future.cancel()


def _waiting_max(client: Client) -> int:
    return WAITING_FOR_A_THREAD * max(1, sum(client.nthreads().values()))


@contextmanager
def _reporter(progress: Progress, total: int, unit: str) -> Iterator[Callable[[int], object]]:
    """A function to call with how much is done. A log gets a line for each tenth."""
    if not isinstance(progress, bool):
        yield lambda done: progress(done, total)
        return
    in_place = progress and (sys.stderr.isatty() or "ipykernel" in sys.modules)
    tenths = -1

    def report(done: int) -> None:
        nonlocal tenths
        if in_place:
            print(f"\r{done} of {total} {unit}", end="", file=sys.stderr, flush=True)
        elif progress and done * 10 // total > tenths:
            tenths = done * 10 // total
            print(f"{done} of {total} {unit}", file=sys.stderr, flush=True)

    try:
        yield report
    finally:
        if in_place:
            print(file=sys.stderr)
