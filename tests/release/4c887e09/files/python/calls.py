"""Uses every function of the module, and prints what it gets."""

import dataclasses
import json
import shutil
import tempfile
from pathlib import Path

import faultline

STORED_ROWS = Path(__file__).with_name("rows.jsonl")
ECHO = {"format": 1, "protocol": "echo", "version": 1, "seed": 1}


def refuses(scenario: str) -> bool:
    try:
        faultline.check(scenario, seeds=1, progress=False)
    except faultline.FaultlineError:
        return True
    return False


def use(folder: Path) -> dict[str, object]:
    resumed = shutil.copy(STORED_ROWS, folder)
    counts: list[tuple[int, int]] = []
    rows = faultline.sweep(
        "echo",
        seeds=range(1, 4),
        metrics=["messages", "lost"],
        knobs={"nodes": [3, 4]},
        network="loss=10%",
        out=resumed,
        progress=lambda done, count: counts.append((done, count)),
    )
    swarm = faultline.sweep(
        "rumour", seeds="1..2", metrics="residue", time="cycles", slice="100ms", progress=False
    )
    held = faultline.check(ECHO, seeds=2, chaos=True, until="1s", progress=False)
    broken = faultline.check("raft/forgotten-vote", seeds="1..3", shrink=True, progress=False)
    undecided = faultline.check("#p=echo", seeds=1, linearizable=True, progress=False)
    view = faultline.show(Path("files/there-and-back.toml"), options={"loop": True}, height=300)
    view.save(folder / "run.html")
    return {
        "stored": faultline.read_rows(STORED_ROWS),
        "rows": rows,
        "resumed": len(faultline.read_rows(resumed)),
        "progress": counts[-1],
        "swarm": swarm,
        "results": [dataclasses.asdict(result) for result in [held, broken, undecided]],
        "saved": (folder / "run.html").stat().st_size > 0,
        "refuses": refuses("chess"),
    }


with tempfile.TemporaryDirectory() as temporary:
    print(json.dumps(use(Path(temporary))))
