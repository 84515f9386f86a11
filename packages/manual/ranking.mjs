// What the search knows about the pages beyond their text.

/** These pages mention nearly every subject, but few questions are about them. */
const BACKGROUND = /^(architecture|CONTRIBUTING|dependencies|measurements|protocols\/|tests\/)/;
const BACKGROUND_WEIGHT = 0.7;

/**
 * What a page or a section is about, in words that readers use and its heading does not.
 * @type {Record<string, string>}
 */
export const TOPICS = {
  "compatibility.html": "old links and files after an upgrade",
  "CONTRIBUTING.html": "report a bug, pull request, cargo test",
  "embedding.html": "embed in a website, blog, embed in slides",
  "grading.html": "class list, count points",
  "guides/student.html": "getting started, tutorial, introduction",
  "homework.html": "create homework",
  "limits.html": "how many nodes, maximum size",
  "limits.html#security": "privacy, personal data, student data",
  "page.html#time": "go back in time, pause a run, slow down",
  "page.html#changing-a-run": "crash a node, partition the network, drop a message",
  "page.html#setup": "change the settings, number of servers, number of nodes",
  "python.html#sweeps": "run many seeds, plot results",
  "scenarios.html#network": "message loss, network latency, message delay",
  "search.html": "exhaustive search, model checking, model checker",
  "testing-programs.html": "write nodes in Python, Go program, Java program, Rust program, C++",
};

/**
 * The weight and the topics of a section. The start of a page says what the page is for.
 * @type {(path: string, anchor: string, isStart: boolean) => { weight: number, topics: string }}
 */
export const rankingOf = (path, anchor, isStart) => ({
  weight: BACKGROUND.test(path) && !isStart ? BACKGROUND_WEIGHT : 1,
  topics: TOPICS[isStart ? path : `${path}#${anchor}`] ?? "",
});
