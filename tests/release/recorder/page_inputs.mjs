// The inputs for what the latest release added to the page: titles and short links to what-ifs.
// Also each documented value of `panels` and `view`.

import { readFileSync } from "node:fs";

/** @typedef {[name: string, given: object]} Input */

const PANELS =
  ["none", "library", "inspector", "properties", "events", "captions", "sentence", "playground"];

/** The links of `edited-runs.jsonl`, which is recorded first, by their names. */
function editedRuns() {
  const path = new URL(`../${process.argv[2]}/edited-runs.jsonl`, import.meta.url);
  const records = readFileSync(path, "utf8").trimEnd().split("\n").map((line) => JSON.parse(line));
  return Object.fromEntries(records.map(({ name, given }) => [name, given.link]));
}

/**
 * The two panels that depend on the run get both a story and a playground.
 * @param {string} panels
 * @returns {Input[]}
 */
function withPanels(panels) {
  const query = `${panels === "library" ? "" : "embed=1&"}autoplay=0&t=300&panels=${panels}`;
  const scenes = ["captions", "playground"].includes(panels) ? ["playground"] : [];
  return ["first-leader", ...scenes].map((scene) =>
    [`address/panels=${panels}/${scene}`, { query, fragment: `p=raft&scene=${scene}` }]);
}

/** @returns {Input[]} */
export function inputs() {
  const links = editedRuns();
  /** @type {(name: string) => Input} */
  const address = (name) => [`address/${name}`, { query: "autoplay=0", fragment: links[name] }];
  return [
    ...PANELS.flatMap(withPanels),
    ...["raft/view-logs", "raft/view-space-time", "raft/heartbeat_ms"].map(address),
    ["screen/title", { fragment: links["paxos/title-short"], texts: ["¿Y si cae <n2>? 如果"] }],
    ["screen/what-if", { fragment: links["paxos/what-if-in-paxos"] }],
  ];
}
