"""`faultline check`, in ranges of seeds."""

import hashlib
import json
import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, fields
from functools import partial
from itertools import takewhile
from typing import Any, Literal

from . import _results_file
from ._parts import Client, Progress, part_count, run_and_save
from ._program import (
    Call,
    FaultlineError,
    KnobValue,
    Scenario,
    flags,
    knob_settings,
    seed_range,
    seeds_flag,
)
from ._results_file import FileName, Record

# As in the program, which sees only the parts.
SEEDS_MAX = 100_000_000


@dataclass(frozen=True)
class Failure:
    """A violation. `show` opens its `link` or its `scenario` at that moment."""

    seed: int
    property: str
    at_us: int
    event: int
    text: str
    link: str = field(repr=False)
    scenario: dict[str, Any] = field(repr=False)


@dataclass(frozen=True)
class CheckResult:
    """What a search has found. It is the same wherever it ran."""

    verdict: Literal["held", "broken", "undecided"]
    """Undecided: a run was too long, or with `linearizable` no client read or wrote."""
    failure: Failure | None
    """That of the lowest seed."""
    undecided_seed: int | None
    """The first seed, before any failure, whose run was too long or could not be played."""


def check(
    scenario: Scenario,
    *,
    seeds: range | int | str,
    knobs: Mapping[str, KnobValue] | None = None,
    network: str | Sequence[str] | None = None,
    chaos: bool = False,
    extremes: bool = False,
    shrink: bool = False,
    linearizable: bool = False,
    until: str | None = None,
    client: Client | None = None,
    out: FileName | None = None,
    progress: Progress = True,
) -> CheckResult:
    """Finds the first seed under which a property breaks.

    With `client` the seeds are spread over a Dask cluster. With `out` the checked seeds are noted
    in that file, and those that it has already are not checked again.
    The other options are the flags of `faultline check`.

    Raises `FaultlineError` for bad input. A violation is a result, and raises nothing.
    """
    wanted = seed_range(seeds)
    if wanted.stop - wanted.start > SEEDS_MAX:
        raise FaultlineError(f"seeds: there are more than {SEEDS_MAX}")
    options = flags(set=knob_settings(knobs), network=network, until=until, json=True)
    options += flags(chaos=chaos, extremes=extremes, shrink=shrink, linearizable=linearizable)
    call = Call.of("check", scenario, options)
    identity = (call.release, call.options, call.name if call.contents is None else call.contents)
    key = hashlib.sha256(repr(identity).encode()).hexdigest()[:32]
    stored = _results_file.resume(out)
    if not all("first_seed" in record for record in stored):
        raise FaultlineError(f"{out}: it has lines that are not from a search; use another file")
    records = [
        record
        for record in stored
        if record["key"] == key and record["first_seed"] in wanted and record["last_seed"] in wanted
    ]
    size = math.ceil(len(wanted) / part_count(len(wanted), client))
    parts = list(_unchecked(wanted, records, size))
    done, end = len(wanted) - sum(map(len, parts)), min(map(_end, records), default=math.inf)
    # The seeds before a failure are still checked, and no part is begun after it.
    needed = takewhile(lambda part: part.start < end, parts)

    def take(new: list[Record]) -> int:
        nonlocal end
        records.extend(new)
        end = min(end, *map(_end, new))
        return sum(record["last_seed"] - record["first_seed"] + 1 for record in new)

    run_and_save(
        partial(_run_seeds, call, key),
        needed,
        take,
        done=done,
        total=len(wanted),
        unit="seeds",
        client=client,
        out=out,
        progress=progress,
    )
    return _result([record for record in records if record["first_seed"] <= end])


def _run_seeds(call: Call, key: str, more: list[str], seeds: range) -> list[Record]:
    record = {"key": key, **json.loads(call.run(*more, seeds_flag(seeds)))}
    # The program stops at a failure, though other cores may have gone beyond it.
    record["last_seed"] = min(record["last_seed"], _end(record))
    if (record["undecided_seed"] or 0) > record["last_seed"]:
        record["undecided_seed"] = None
    return [record]


def _end(record: Record) -> float:
    """The seed after which nothing needs to be checked."""
    return math.inf if record["failure"] is None else int(record["failure"]["seed"])


def _unchecked(wanted: range, records: list[Record], size: int) -> Iterator[range]:
    """The seeds that no record covers, in ascending parts of at most this size."""
    covered = sorted((record["first_seed"], record["last_seed"] + 1) for record in records)
    start = wanted.start
    for first, stop in [*covered, (wanted.stop, wanted.stop)]:
        yield from (range(seed, min(seed + size, first)) for seed in range(start, first, size))
        start = max(start, stop)


def _result(records: list[Record]) -> CheckResult:
    too_long = (record["undecided_seed"] for record in records)
    undecided_seed = min((seed for seed in too_long if seed is not None), default=None)
    found = min(records, key=_end)["failure"]
    if found is not None:
        failure = Failure(**{it.name: found[it.name] for it in fields(Failure)})
        return CheckResult("broken", failure, undecided_seed)
    if undecided_seed is not None or all(record["asked"] == 0 for record in records):
        return CheckResult("undecided", None, undecided_seed)
    return CheckResult("held", None, None)
