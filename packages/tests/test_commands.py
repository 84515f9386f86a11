"""The commands of a packaged program, where they depend on the system: files, processes, sockets.

`FAULTLINE_PROGRAM` names the program. The tests need only Python, and run on every system.
"""

import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from http.client import HTTPConnection
from pathlib import Path
from urllib.parse import urlsplit

EXAMPLES = Path(__file__).resolve().parents[2] / "examples"
NAMED = os.environ["FAULTLINE_PROGRAM"]
PROGRAM = os.path.abspath(shutil.which(NAMED) or NAMED)
# On Windows, Python ends the lines of this node with CR LF.
ECHO_NODE = """
import json, sys
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if "echo" in body:
        reply["echo"] = body["echo"]
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
"""


class Commands(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory(prefix="Zoë's week 3 ")
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def faultline(self, *arguments: str | Path, code: int = 0) -> str:
        """Runs the program in the test's folder, and gives its standard output."""
        command = [PROGRAM, *map(str, arguments)]
        ended = subprocess.run(command, cwd=self.folder, capture_output=True, check=False)
        self.assertEqual(ended.returncode, code, (ended.stdout[-2000:], ended.stderr))
        return ended.stdout.decode()

    def test_a_scenario_of_the_library_is_played(self) -> None:
        self.assertIn("AppendEntries", self.faultline("run", "raft/figure-8-lost"))

    def test_a_program_in_javascript_runs_whatever_its_line_ends(self) -> None:
        scenario = EXAMPLES / "own-code.toml"
        events = self.faultline("run", scenario)
        self.assertIn("sends “gossip_ok”", events)
        saved = self.folder / "saved on Windows.toml"
        saved.write_text(scenario.read_text("utf-8"), "utf-8-sig", newline="\r\n")
        self.assertEqual(self.faultline("run", saved), events)

    def test_endless_recursion_crashes_a_node_and_not_the_program(self) -> None:
        node = self.folder / "node.js"
        node.write_text("function again() { return again() + 1; }\nagain();\n", "utf-8")
        self.assertIn("fails", self.faultline("exercise", "echo", node, code=1))

    def test_a_site_gets_its_figures_and_the_page(self) -> None:
        page = self.folder / "week 1" / "index.html"
        page.parent.mkdir()
        page.write_text("<pre class=faultline>raft 3\n> Three servers.</pre>", "utf-8")
        for _ in range(2):
            self.faultline("figures", self.folder)
        self.assertEqual(page.read_text("utf-8").count('"../faultline/fault-line.classic.js"'), 1)
        self.assertTrue((self.folder / "faultline" / "fault-line.classic.js").is_file())
        self.assertEqual(len(list(self.folder.glob("faultline/figures/*/*.js"))), 1)
        page.write_text("<pre class=faultline>raft 3\nexpect n1 is leader</pre>", "utf-8")
        self.faultline("figures", "--check", self.folder, code=1)

    def test_a_sweep_continues_its_file(self) -> None:
        sweep = ["sweep", "raft", "--seeds=1..6", "--metrics=messages", "--until=500ms"]
        whole = self.faultline(*sweep).encode()
        file = self.folder / "rows.jsonl"
        self.faultline(*sweep, "--out", file)
        self.assertEqual(file.read_bytes(), whole)
        file.write_bytes(whole[: whole.index(b"\n") + 20])
        self.faultline(*sweep, "--out", file, "--resume")
        self.assertEqual(file.read_bytes(), whole)

    def test_processes_are_tested_and_the_latest_test_replaces_the_one_before(self) -> None:
        (self.folder / "echo.py").write_text(ECHO_NODE, "utf-8")
        test = ["test", "-w", "echo", "--time-limit=1", "--rate=50", "--json"]
        test += ["--bin", sys.executable]
        for count in (2, 1):
            results = json.loads(self.faultline(*test, f"--node-count={count}", "echo.py"))
            self.assertIs(results["valid?"], True)
        latest = self.folder / "store" / "latest"
        self.assertEqual([log.name for log in (latest / "node-logs").iterdir()], ["n0.log"])
        self.faultline("open", latest, "-o", "test.html")
        self.assertIn("p=recording", (self.folder / "test.html").read_text("utf-8"))

    def test_a_trace_is_imported_and_never_overwritten(self) -> None:
        trace = shutil.copy(EXAMPLES / "order.log", self.folder)
        self.faultline("import", trace, "-o", "order.log", code=2)
        counts = self.faultline("import", trace, "--json", "-o", "order.json")
        self.assertGreater(json.loads(counts)["messages"], 0)
        self.assertTrue((self.folder / "order.json").is_file())

    def test_a_course_is_checked_against_the_concepts_of_the_page(self) -> None:
        for concept, code in (("quorum", 0), ("qourum", 2)):
            (self.folder / "course.toml").write_text(f"title = 'T'\nitems = ['{concept}']", "utf-8")
            self.faultline("course", "course.toml", code=code)

    def test_the_page_is_served(self) -> None:
        # The wheel's command is a launcher on Windows, whose server would outlive it.
        if os.name == "nt" and NAMED == "faultline":
            self.skipTest("the archive's program is tried instead")
        command = [PROGRAM, "serve", "--port=0"]
        with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as server:
            try:
                assert server.stdout is not None
                address = urlsplit(server.stdout.readline().decode())
                self.assertEqual(address.hostname, "127.0.0.1")
                connection = HTTPConnection(address.netloc)
                connection.request("GET", "/")
                with connection.getresponse() as response:
                    self.assertIn(b'name="page-program"', response.read())
            finally:
                server.kill()


if __name__ == "__main__":
    unittest.main()
