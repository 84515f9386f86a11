"""Shows the page in a notebook: the single HTML file, in a frame.

That file has megabytes. So the first output of a kernel carries it, and later ones only say what to
open in it; `notebook.js` puts the two together.
"""

import hashlib
import html
import json
import os
import re
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from ._program import Call, FaultlineError, Scenario
from ._results_file import FileName

# Where the single file says what it opens. The JSON has no `<`.
SLOT = re.compile(r'(<script id="faultline-opens" type="application/json">)([^<]*)')
SCRIPT = Path(__file__).with_name("notebook.js")
FALLBACK = (
    "Faultline is shown here if the notebook is trusted and still has its first output of "
    "Faultline. Otherwise restart the kernel and run the cells again."
)

# For each page, the cell whose output carries it, and the number of that execution.
_carriers: dict[str, tuple[str, int]] = {}


class View:
    """A scenario or a course in the page, as `show` returns it."""

    def __init__(
        self, file: str, height: int | None, standalone: bool, source: str | None = None
    ) -> None:
        self._source = source
        self._file, self._height, self._standalone = file, height, standalone
        self._shown_in: int | None = None

    def save(self, file: FileName) -> None:
        """Writes one HTML file, which opens from disk and without a network.

        Raises `FaultlineError` if that would replace the file of the scenario.
        """
        path, source = Path(file), self._source
        if source and os.path.exists(source) and path.exists() and path.samefile(source):
            raise FaultlineError(f"{file}: writing it would replace the input; name another file")
        path.write_bytes(self._file.encode())

    def __repr__(self) -> str:
        return "<faultline.View: a notebook shows it, and save() writes it to a file>"

    def _repr_html_(self) -> str:
        return self._output(None)

    def _ipython_display_(self) -> None:
        shell = _kernel_shell()
        if shell is None:
            print(repr(self))
        # As the value of a cell's last line it would be shown a second time.
        elif self._shown_in != _execution(shell):
            self._shown_in = _execution(shell)
            # Colab gives each output a window of its own.
            is_alone = self._standalone or "google.colab" in sys.modules
            output = self._output(None if is_alone else shell)
            shell.display_pub.publish({"text/html": output, "text/plain": repr(self)})

    def _output(self, shell: Any) -> str:
        """The HTML of an output. Without a shell it needs no other output."""
        slot = SLOT.search(self._file)
        page = SLOT.sub(r"\1{}", self._file, count=1)
        name = hashlib.sha256(page.encode()).hexdigest()[:16]
        data = {"page": name, "opens": slot[2] if slot else "{}", "height": self._height or ""}
        attributes = "".join(f' data-{key}="{html.escape(str(it))}"' for key, it in data.items())
        output = f"<faultline-output{attributes}>{FALLBACK}</faultline-output>"
        if shell is None or _has_to_carry(name, shell):
            carried = json.dumps(page).replace("<", "\\u003c")
            script = SCRIPT.read_text(encoding="utf-8")
            output += f'<script>{{{script}\nfaultlineAddPage("{name}", {carried});}}</script>'
        return output


def show(
    scenario: Scenario,
    *,
    figure: bool = False,
    sliders: Sequence[str] = (),
    options: Mapping[str, str | int | float | bool] | None = None,
    height: int | None = None,
    standalone: bool = False,
) -> View:
    """Shows a scenario or a course in the notebook. It needs neither a server nor a network.

    With `figure` it shows only the picture, one caption and one row of controls. That row has the
    `sliders` with these ids, such as `["fanout"]`; choosing any implies `figure`.

    `options` are those of the page's address, such as `{"controls": "play"}`; `embed` is on unless
    they say otherwise. `height` is in pixels; without it the page chooses. With `standalone` the
    output carries the page itself, even if an earlier one does.

    Raises `FaultlineError` for bad input.
    """
    defaults: dict[str, str | int | float | bool] = {"embed": True}
    if figure or sliders:
        defaults["figure"] = True
    if sliders:
        defaults["sliders"] = sliders if isinstance(sliders, str) else ",".join(sliders)
    chosen = {**defaults, **(options or {})}.items()
    query = "&".join(f"{name}={int(it) if isinstance(it, bool) else it}" for name, it in chosen)
    call = Call.of("open", scenario, ["--out=-", f"--options={query}"])
    source = None if call.contents is None else os.path.abspath(call.name)
    view = View(call.run(warn=True).decode(), height, standalone, source)
    if _kernel_shell() is not None:
        view._ipython_display_()
    return view


def _kernel_shell() -> Any:
    """IPython's shell, if this is the kernel of a notebook."""
    ipython = sys.modules.get("IPython")
    shell = ipython and ipython.get_ipython()
    return shell if hasattr(shell, "kernel") else None


def _execution(shell: Any) -> int:
    """A number for the execution of a cell; `execution_count` may rise in the middle of one."""
    return hash(shell.parent_header.get("header", {}).get("msg_id"))


def _has_to_carry(name: str, shell: Any) -> bool:
    """Whether no output has the page: none was made, or its cell is being run again."""
    request = shell.parent_header
    metadata = request.get("metadata", {})
    cell = metadata.get("cellId") or request.get("content", {}).get("code", "")
    if name in _carriers:
        carrier, execution = _carriers[name]
        is_replaced = carrier == cell and execution != _execution(shell)
        if not is_replaced and carrier not in metadata.get("deletedCells", ()):
            return False
    _carriers[name] = (cell, _execution(shell))
    return True
