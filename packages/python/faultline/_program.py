"""Calls the program, and turns Python's values into its arguments."""

import json
import os
import subprocess
import warnings
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from importlib import metadata
from pathlib import Path
from typing import TypeAlias

Scenario: TypeAlias = str | os.PathLike[str] | Mapping[str, object]
"""An id of the library, a link, a file, the text of a file, or its keys as a dictionary."""

KnobValue: TypeAlias = int | bool | str

PROGRAM = Path(__file__).parent / "bin" / ("faultline.exe" if os.name == "nt" else "faultline")

# More than the program reads of any file, so that it is the one to refuse.
FILE_BYTES_MAX = 16 << 20
# A longer link goes to the standard input: systems limit the length of arguments.
ARGUMENT_CHARS_MAX = 2_000
# A property broke (1) and undecided (3) are results, too.
RESULT_CODES = (0, 1, 3)


class FaultlineError(Exception):
    """The program has refused its input, or a file of results cannot be used."""


@cache
def version() -> str:
    """The release of this package, and of its program."""
    return metadata.version("faultline-lab")


@dataclass(frozen=True)
class Call:
    """A command with its scenario. It names no file, so any machine can run it."""

    command: str
    options: tuple[str, ...]
    name: str
    contents: bytes | None
    release: str

    @staticmethod
    def of(command: str, scenario: Scenario, options: Iterable[str]) -> "Call":
        """Reads the scenario, if it is a file."""
        return Call(command, tuple(options), *_name_and_contents(scenario), version())

    def run(self, *more: str, warn: bool = False) -> bytes:
        """The standard output. With `warn`, the standard error becomes Python's warnings."""
        if self.release != version():
            raise FaultlineError(f"a worker has Faultline {version()}, the client {self.release}")
        source = self.name if self.contents is None else "-"
        command = [str(PROGRAM), self.command, *self.options, *more, "--", source]
        try:
            ended = subprocess.run(
                command, input=self.contents or b"", capture_output=True, check=False
            )
        except OSError as error:
            raise FaultlineError(f"{PROGRAM} cannot be started: {error}") from error
        said = ended.stderr.decode(errors="replace").strip()
        if ended.returncode not in RESULT_CODES:
            message = said.replace("faultline: -: ", f"{self.name}: ").removeprefix("faultline: ")
            raise FaultlineError(message or f"the program has ended with {ended.returncode}")
        if warn and said:
            warnings.warn(said, stacklevel=3)
        return ended.stdout


def _name_and_contents(scenario: Scenario) -> tuple[str, bytes | None]:
    if isinstance(scenario, Mapping):
        return "the scenario", json.dumps(dict(scenario)).encode()
    name = os.fspath(scenario)
    has_lines = "".join(name.splitlines()) != name
    if has_lines or name.lstrip().startswith("{") or len(name) > ARGUMENT_CHARS_MAX:
        return "the scenario", name.encode()
    if not isinstance(scenario, os.PathLike) and not os.path.isfile(name):
        return name, None
    try:
        with open(name, "rb") as file:
            return name, file.read(FILE_BYTES_MAX)
    except OSError as error:
        raise FaultlineError(f"{name}: cannot be read: {error.strerror}") from error


def flags(**values: str | bool | Sequence[str] | None) -> list[str]:
    """`--name=value` for a text and for each of a list, and `--name` for `True`."""
    written: list[str] = []
    for name, value in values.items():
        if value is True:
            written.append(f"--{name}")
        elif value is not None and value is not False:
            texts = value if isinstance(value, (list, tuple)) else [value]
            written.extend(f"--{name}={text}" for text in texts)
    return written


def knob_settings(knobs: Mapping[str, KnobValue | Iterable[KnobValue]] | None) -> list[str]:
    """`servers=3,5` for `{"servers": [3, 5]}`."""
    settings = []
    for knob, given in (knobs or {}).items():
        values = given if isinstance(given, Iterable) and not isinstance(given, str) else [given]
        texts = ({"True": "on", "False": "off"}.get(str(value), str(value)) for value in values)
        settings.append(f"{knob}={','.join(texts)}")
    return settings


def seed_range(seeds: range | int | str) -> range:
    """Takes a range, one seed, or `"1..100"`, which includes both ends."""
    if not isinstance(seeds, range):
        first, dots, last = str(seeds).partition("..")
        try:
            seeds = range(int(first), int(last if dots else first) + 1)
        except ValueError:
            raise FaultlineError(f"seeds: {seeds!r} is not like range(1, 101) or 7") from None
    if not seeds or seeds.step != 1 or seeds.start < 0:
        raise FaultlineError(f"seeds: {seeds!r} is empty, negative or has gaps")
    return seeds


def seeds_flag(seeds: range) -> str:
    """The program includes both ends."""
    return f"--seeds={seeds.start}..{seeds.stop - 1}"
