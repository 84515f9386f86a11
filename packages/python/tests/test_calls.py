"""The installed package on one machine. It needs no other package, and runs on every system."""

import contextlib
import csv
import io
import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from types import SimpleNamespace
from unittest import mock

import faultline
from faultline import FaultlineError

EXAMPLES = Path(__file__).parents[3] / "examples"
SWEEP = {"seeds": range(1, 41), "knobs": {"k": [3, 1]}, "metrics": ["residue", "traffic"]}
FLAGS = ["sweep", "rumour", "--seeds=1..40", "--set=k=3,1", "--metrics=residue,traffic"]
# Most seeds are without a violation.
SEARCH = {"knobs": {"forget_vote": True}, "chaos": True, "until": "1s"}


def program(*arguments):
    command = [sys.executable, "-m", "faultline", *arguments]
    return subprocess.run(command, capture_output=True, encoding="utf-8", check=False)


def sweep(scenario="rumour", **options):
    return faultline.sweep(scenario, **{**SWEEP, "progress": False, **options})


class InFolder(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.file = Path(folder.name, "results.jsonl")


class Sweeps(InFolder):
    def test_the_rows_are_those_of_the_program_in_its_order(self):
        table = list(csv.DictReader(io.StringIO(program(*FLAGS, "--csv").stdout)))
        texts = [{k: "" if v is None else str(v) for k, v in row.items()} for row in sweep()]
        self.assertEqual(len(table), 80)
        self.assertEqual(texts, table)

    def test_a_scenario_is_a_file_its_text_its_keys_or_its_link(self):
        path = EXAMPLES / "data-centres.json"
        text, link = path.read_text("utf-8"), program("link", "encode", str(path)).stdout.strip()
        self.file.write_text(text, "utf-16", newline="\r\n")
        rows = [
            faultline.sweep(it, seeds=7, metrics="messages", until="1s", progress=False)
            for it in (path, str(path), text, json.loads(text), link, self.file)
        ]
        self.assertGreater(rows[0][0]["messages"], 0)
        self.assertEqual(rows, [rows[0]] * 6)

    def test_a_script_is_a_scenario_and_its_error_names_the_line(self):
        script = "raft A B C\nA times out\nwrite x=1 at A\n"
        rows = sweep(script, seeds=range(1, 3), knobs={}, metrics=["ballots"])
        self.assertEqual([row["ballots"] for row in rows], [1, 1])
        with self.assertRaisesRegex(FaultlineError, "line 4: there is no node “D”"):
            sweep(script + "crash D")

    def test_a_program_in_javascript_runs(self):
        scenario = EXAMPLES / "own-code.toml"
        [row] = faultline.sweep(scenario, seeds=1, metrics="messages", progress=False)
        self.assertGreater(row["messages"], 0)

    def test_a_file_that_was_cut_in_a_line_is_continued(self):
        rows = sweep(out=self.file)
        whole = self.file.read_bytes()
        for length in (3, len(whole) // 2, whole.index(b"\n"), len(whole)):
            self.file.write_bytes(whole[:length])
            done = []
            resumed = sweep(out=self.file, progress=lambda *it, to=done: to.append(it))
            self.assertEqual(resumed, rows)
            self.assertEqual(sorted(self.file.read_bytes().split()), sorted(whole.split()))
            self.assertEqual((done[0][0], done[-1]), (whole[:length].count(b"}}"), (80, 80)))

    def test_the_program_and_the_module_continue_the_files_of_each_other(self):
        program(*FLAGS, "--shard=2/3", f"--out={self.file}")
        self.assertEqual(sweep(out=self.file), sweep())
        self.assertIn("80 rows are in", program(*FLAGS, f"--out={self.file}", "--resume").stderr)
        by_knob = sorted(sweep(), key=lambda row: row["k"])
        self.assertEqual(faultline.read_rows(self.file, self.file), by_knob)

    def test_the_file_of_another_sweep_is_refused(self):
        sweep(out=self.file, network="loss=50%")
        before = self.file.read_bytes()
        self.assertRaisesRegex(FaultlineError, "another sweep", sweep, out=self.file)
        with self.assertRaisesRegex(FaultlineError, "not from a search"):
            faultline.check("rumour", seeds=1, out=self.file, progress=False)
        self.assertEqual(self.file.read_bytes(), before)

    def test_the_rows_of_other_seeds_stay_in_the_file_and_out_of_the_result(self):
        sweep(out=self.file, seeds=41)
        self.assertEqual(sweep(out=self.file), sweep())
        self.assertEqual(len(faultline.read_rows(self.file)), 82)

    def test_a_crash_of_the_leader_hits_the_leader_of_each_run(self):
        crash = {"at_us": 900_000, "do": "crash", "node": "n2"}
        scenario = {"format": 1, "protocol": "raft", "version": 3, "seed": 1, "inputs": [crash]}
        options = {"seeds": "1..12", "knobs": None, "metrics": "ballots", "until": "2s"}
        for follow_leader, fewest in [(None, 2), (False, 1)]:
            rows = sweep(scenario, follow_leader=follow_leader, **options)
            self.assertEqual(min(row["ballots"] for row in rows), fewest)

    def test_a_file_with_something_else_is_left_alone(self):
        for text in (b"my notes", b"key,seed\n", b'{"a":1}\n', "{}".encode("utf-16")):
            self.file.write_bytes(text)
            self.assertRaisesRegex(FaultlineError, "line 1 is no|UTF-16", sweep, out=self.file)
            self.assertEqual(self.file.read_bytes(), text)

    def test_the_progress_is_printed(self):
        with contextlib.redirect_stderr(io.StringIO()) as printed:
            sweep(progress=True)
        self.assertRegex(printed.getvalue(), r"^0 of 80 runs\n(.*\n)*80 of 80 runs\n$")

    def test_bad_input_raises_the_message_of_the_program(self):
        self.file.write_text("protocol = ")
        for options, message in [
            ({"scenario": "chess"}, "there is no protocol “chess”"),
            ({"scenario": "--help"}, "there is no file “--help”"),
            ({"scenario": self.file}, "results.jsonl: "),
            ({"scenario": self.file.with_name("missing")}, "missing: cannot be read"),
            ({"metrics": ["beauty"]}, "beauty"),
            ({"knobs": {"kk": 1}}, "kk"),
            ({"until": 10}, "is not a time"),
            ({"seeds": range(0, 10, 2)}, "has gaps"),
            ({"seeds": [1, 5]}, "is not like range"),
            ({"out": self.file / "inside"}, "cannot be written"),
        ]:
            with self.subTest(message), self.assertRaisesRegex(FaultlineError, message):
                sweep(**options)


class Searches(InFolder):
    def check(self, **options):
        return faultline.check("raft", **{"progress": False, **SEARCH, **options})

    def test_the_first_violation_is_that_of_the_program(self):
        flags = ["--set=forget_vote=on", "--chaos", "--until=1s", "--json"]
        wanted = json.loads(program("check", "raft", "--seeds=1..2000", *flags).stdout)["failure"]
        result = self.check(seeds="1..2000", out=self.file)
        self.assertEqual((result.verdict, vars(result.failure)), ("broken", wanted))
        before = self.file.read_bytes()
        self.assertEqual(self.check(seeds="1..2000", out=self.file), result)
        self.assertEqual(self.file.read_bytes(), before, "no seed is checked again")
        self.file.write_bytes(before[:-20])
        self.assertEqual(self.check(seeds="1..2000", out=self.file), result)
        held = self.check(seeds=range(1, wanted["seed"]), out=self.file)
        self.assertEqual(held, faultline.CheckResult("held", None, None))

    def test_a_history_without_operations_decides_nothing(self):
        result = faultline.check("echo", seeds=1, linearizable=True, progress=False)
        self.assertEqual(result.verdict, "undecided")

    def test_bad_input_raises(self):
        self.assertRaisesRegex(FaultlineError, "servers", self.check, seeds=1, knobs={"servers": 0})


class Notebooks(InFolder):
    def test_outside_a_notebook_a_view_has_the_whole_page(self):
        view = faultline.show(EXAMPLES / "story.toml", options={"controls": "play"})
        self.assertIn("embed=1&amp;controls=play", view._repr_html_())
        figure = faultline.show("rumour/sandbox", sliders=["fanout", "loss"])
        self.assertIn("figure=1&amp;sliders=fanout,loss", figure._repr_html_())
        self.assertEqual(view._repr_html_().count("</script>"), 1)
        view.save(self.file)
        self.assertIn('"title":"A write behind a partition"', self.file.read_text("utf-8"))

    def test_a_view_does_not_replace_its_scenario(self):
        story = (EXAMPLES / "story.toml").read_bytes()
        self.file.write_bytes(story)
        with self.assertRaisesRegex(faultline.FaultlineError, "would replace"):
            faultline.show(self.file).save(f"{self.file.parent}/./{self.file.name}")
        self.assertEqual(self.file.read_bytes(), story)

    def test_one_output_carries_the_page_also_after_its_cell_is_run_again_or_deleted(self):
        shell = SimpleNamespace(kernel=None, display_pub=mock.Mock())
        publish = shell.display_pub.publish

        def carries(cell, deleted=(), **options):
            metadata = {"cellId": cell, "deletedCells": deleted}
            shell.parent_header = {"header": {"msg_id": publish.call_count}, "metadata": metadata}
            faultline.show("echo", **options)._ipython_display_()
            return len(publish.call_args.args[0]["text/html"]) > 100_000

        with mock.patch.dict(sys.modules, IPython=SimpleNamespace(get_ipython=lambda: shell)):
            self.assertEqual([carries(cell) for cell in "abab"], [True, False, True, False])
            self.assertEqual([carries("b", ["a"]), carries("c")], [True, False])
            self.assertTrue(carries("c", standalone=True))
        self.assertEqual(publish.call_count, 7)


if __name__ == "__main__":
    unittest.main()
