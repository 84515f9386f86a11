"""`faultline sweep`, in shards."""

import os
import warnings
from collections.abc import Iterable, Mapping, Sequence
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Literal, TypeAlias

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

Row: TypeAlias = dict[str, int | float | str | None]
"""A run, with the columns of `faultline sweep --csv`."""


def sweep(
    scenario: Scenario,
    *,
    seeds: range | int | str,
    metrics: str | Iterable[str],
    knobs: Mapping[str, KnobValue | Iterable[KnobValue]] | None = None,
    network: str | Sequence[str] | None = None,
    chaos: bool = False,
    follow_leader: bool | None = None,
    until: str | None = None,
    time: Literal["cycles", "timed"] | None = None,
    slice: str | None = None,
    client: Client | None = None,
    out: FileName | None = None,
    progress: Progress = True,
) -> list[Row]:
    """Plays a scenario under each seed and each combination of knobs, and measures every run.

    The rows have the same order wherever they were computed; `pandas.DataFrame` takes them.
    With `client` the runs are spread over a Dask cluster. With `out` the rows are also saved in
    that file as they come, and those that it has already are not computed again.
    A fault at the scenario's leader hits the leader of each run, unless `follow_leader` is `False`.
    The other options are the flags of `faultline sweep`.

    Raises `FaultlineError` for bad input or a file of another sweep, before the first run.
    """
    names = metrics.replace(",", " ").split() if isinstance(metrics, str) else list(metrics)
    options = flags(metrics=",".join(names), set=knob_settings(knobs), network=network)
    options += flags(chaos=chaos, until=until, time=time, slice=slice)
    if follow_leader is not None:
        options.append("--follow-leader" if follow_leader else "--no-follow-leader")
    call = Call.of("sweep", scenario, [seeds_flag(seed_range(seeds)), *options])
    keys = call.run("--keys", warn=True).decode().split()
    known = {record["key"]: record for record in _results_file.resume(out)}
    if out is not None and not set(keys).issuperset(known):
        # The program knows whether these rows only have other seeds or other values of the knobs.
        call.run("--keys", f"--out={os.fspath(out)}", "--resume")
    missing = set(keys).difference(known)
    count = part_count(len(keys), client)
    shards = [
        (f"{index + 1}/{count}", [known[key] for key in keys[index::count] if key in known])
        for index in range(count)
        if not missing.isdisjoint(keys[index::count])
    ]

    def take(records: list[Record]) -> int:
        before = len(missing)
        known.update((record["key"], record) for record in records)
        missing.difference_update(record["key"] for record in records)
        return before - len(missing)

    run_and_save(
        partial(_run_shard, call),
        shards,
        take,
        done=len(keys) - len(missing),
        total=len(keys),
        unit="runs",
        client=client,
        out=out,
        progress=progress,
    )
    if missing:
        raise FaultlineError("the workers have computed other runs: they have another program")
    if missed := sum("missed_fault" in known[key] for key in keys):
        message = f"in {missed} of the runs, a fault came after the end or found no leader"
        warnings.warn(message, stacklevel=2)
    return [_flat(known[key], names) for key in keys]


def read_rows(*files: FileName) -> list[Row]:
    """The rows in files of `sweep` or `faultline sweep --out`, each once, by knobs and seed."""
    found = {record["key"]: record for file in files for record in _results_file.read(file)}
    if not all("set" in record and "seed" in record for record in found.values()):
        raise FaultlineError("a file has lines that are not rows of a sweep")
    records = sorted(found.values(), key=lambda it: (sorted(it["set"].items()), it["seed"]))
    names = list({name: None for record in records for name in record.get("metrics", {})})
    return [_flat(record, names) for record in records]


def _run_shard(call: Call, more: list[str], shard: tuple[str, list[Record]]) -> list[Record]:
    """The rows of a shard, without those that are given."""
    name, known = shard
    with TemporaryDirectory(prefix="faultline-") as folder:
        file = Path(folder, "rows.jsonl")
        _results_file.append(file, known)
        call.run(*more, f"--shard={name}", f"--out={file}", "--resume")
        return _results_file.read(file)[len(known) :]


def _flat(record: Record, metrics: list[str]) -> Row:
    row: Row = {name: record.get(name) for name in ("key", "protocol", "seed")}
    for knob, value in record.get("set", {}).items():
        row[f"set.{knob}" if knob in metrics else knob] = value
    row.update((name, record.get("metrics", {}).get(name)) for name in metrics)
    if "missed_fault" in record:
        row["missed_fault"] = True
    row["undecided"] = record.get("undecided")
    return row
