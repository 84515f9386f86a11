// What the diagram shows agrees with the texts beside it. These tests look at the drawing itself.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { launch, servePage } from "./harness.mjs";
import { ACTIONS, EVENTS, VOTE_REQUEST } from "./expected-texts.mjs";
import { PageUser, scenarioFragment } from "./page-object.mjs";

let browser;
before(async () => { browser = await launch(); });
after(() => browser?.close());

async function open(t, scene, options) {
  const site = await servePage(t);
  return PageUser.open(t, browser, site, { scene, ...options });
}

/** Reads the nodes, links, messages and partition lines from the diagram. */
function readDiagram(user) {
  return user.page.evaluate(() => {
    const text = (node, part) => node.querySelector(part)?.textContent ?? "";
    const position = (element) =>
      /translate\((\S+) (\S+)\)/.exec(element.getAttribute("transform")).slice(1).map(Number);
    const timeLeft = (node) =>
      Number.parseFloat(node.querySelector(".timer-arc").getAttribute("stroke-dasharray"));
    const nodes = [...document.querySelectorAll(".picture .node")].map((node) => ({
      name: text(node, ".name"),
      role: text(node, ".role-label"),
      badge: text(node, ".badge"),
      classes: [...node.classList],
      yesVotes: node.querySelectorAll(".vote.yes").length,
      votes: node.querySelectorAll(".vote").length,
      entries: node.querySelectorAll(".cell").length,
      committed: node.querySelectorAll(".cell.committed").length,
      memoryLost: node.querySelector(".storage-icons.memory-lost") !== null,
      timeLeft: node.classList.contains("has-timer") ? timeLeft(node) : null,
      at: position(node),
    }));
    const links = [...document.querySelectorAll(".picture .link")].map((link) => link.classList[1]);
    const messages = [...document.querySelectorAll(".picture .message")].map((message) => ({
      classes: [...message.classList],
      at: position(message),
    }));
    const lines = [...document.querySelectorAll(".picture .partition-line")].map((line) =>
      line.getAttribute("d").slice(1).split("L").map((point) => point.split(" ").map(Number)));
    return { nodes, links: links.map((kind) => kind ?? "open"), messages, lines };
  });
}

const nodesWithClass = ({ nodes }, name) => nodes.filter(({ classes }) => classes.includes(name));

/** How often a line crosses the segment from `a` to `b`. */
function crossings(line, a, b) {
  const side = ([px, py], [qx, qy], [rx, ry]) => (qx - px) * (ry - py) - (qy - py) * (rx - px) > 0;
  const cross = (p, q) => side(p, q, a) !== side(p, q, b) && side(a, b, p) !== side(a, b, q);
  return line.slice(1).filter((point, index) => cross(line[index], point)).length;
}

test("an election is drawn with timers, votes, a crown, terms and logs", async (t) => {
  const user = await open(t, "first-leader");
  await user.press("Go to the start");
  await user.stepUntil(EVENTS.started("n5"));
  const start = await readDiagram(user);
  assert.deepEqual(start.nodes.map(({ role }) => role), Array(5).fill("follower"));
  assert.ok(start.nodes.every(({ timeLeft }) => timeLeft === 100), "every timer has just started");

  await user.stepUntil(EVENTS.becameCandidate());
  const election = await readDiagram(user);
  const [candidate, ...others] = nodesWithClass(election, "dashed");
  assert.deepEqual(others, []);
  const { role, badge, yesVotes, votes } = candidate;
  assert.deepEqual([role, badge, yesVotes, votes], ["candidate", "1", 1, 5]);
  const followers = election.nodes.filter(({ name }) => name !== candidate.name);
  assert.ok(followers.every(({ timeLeft }) => timeLeft > 0 && timeLeft < 60), "time has passed");
  assert.equal(election.messages.length, 4);

  await user.stepUntil(EVENTS.receivedVoteRequest());
  // The other requests are in flight: they are further away from the candidate than before.
  const distance = ({ at: [x, y] }, { at: [u, v] }) => Math.hypot(x - u, y - v);
  const before = election.messages.map((message) => distance(message, candidate));
  const after = (await readDiagram(user)).messages.map((message) => distance(message, candidate));
  assert.ok(Math.min(...after.slice(0, 3)) > Math.max(...before) + 20, `${before} and ${after}`);

  await user.stepUntil(EVENTS.becameLeader);
  const elected = await readDiagram(user);
  const leaders = nodesWithClass(elected, "crowned");
  assert.deepEqual(leaders.map(({ name, role }) => [name, role]), [[candidate.name, "leader"]]);
  assert.deepEqual(elected.nodes.map(({ badge }) => badge), Array(5).fill("1"));
  assert.deepEqual([leaders[0].entries, leaders[0].committed], [1, 0]);
  await user.stepUntil(EVENTS.committed);
  assert.equal(nodesWithClass(await readDiagram(user), "crowned")[0].committed, 1);

  await user.actOnNode(candidate.name, "Crash");
  const crashed = await readDiagram(user);
  const down = nodesWithClass(crashed, "down").map(({ name, role }) => [name, role]);
  assert.deepEqual(down, [[candidate.name, "crashed"]]);
  assert.deepEqual(nodesWithClass(crashed, "crowned"), []);
  const withoutMemory = crashed.nodes.filter(({ memoryLost }) => memoryLost);
  assert.deepEqual(withoutMemory.map(({ name }) => name), [candidate.name]);
});

test("a partition line is drawn between the sides, and a click on it heals the network",
  async (t) => {
    const user = await open(t, "first-leader");
    await user.leader();
    assert.deepEqual((await readDiagram(user)).links, Array(10).fill("open"));
    const side = ["n1", "n3"];
    await user.partition(side);
    const { nodes, links, lines } = await readDiagram(user);
    assert.equal(links.filter((kind) => kind === "partitioned").length, 6);
    assert.equal(lines.length, 1);
    for (const one of nodes) {
      for (const other of nodes.filter(({ name }) => name > one.name)) {
        const separated = side.includes(one.name) !== side.includes(other.name);
        const odd = crossings(lines[0], one.at, other.at) % 2 === 1;
        assert.equal(odd, separated, `${one.name} and ${other.name}`);
      }
    }
    // The point of the line that is nearest to the centre and not close to a message.
    const point = await user.page.evaluate(() => {
      const diagram = document.querySelector(".picture").getBoundingClientRect();
      const line = document.querySelector(".partition-line");
      const fromCentre = ({ x, y }) => Math.hypot(x - diagram.width / 2, y - diagram.height / 2);
      const messages = [...document.querySelectorAll(".message")].map((message) =>
        message.getBoundingClientRect());
      const isFree = ({ x, y }) => messages.every((it) => Math.hypot(
        it.x + it.width / 2 - diagram.x - x, it.y + it.height / 2 - diagram.y - y) > 60);
      const length = line.getTotalLength();
      const points = Array.from({ length: 400 }, (_, at) =>
        line.getPointAtLength(length * at / 400));
      const [best] = points.filter(isFree).sort((a, b) => fromCentre(a) - fromCentre(b));
      return { x: diagram.x + best.x, y: diagram.y + best.y };
    });
    await user.page.mouse.click(point.x, point.y);
    await user.waitForRedraw();
    assert.match((await user.events()).at(-1), EVENTS.healed);
    assert.equal((await readDiagram(user)).lines.length, 0);
    assert.deepEqual(user.pageErrors, []);
  });

test("a user drops, duplicates and delivers messages, cuts a link one way, and fires timers",
  async (t) => {
    const user = await open(t, "first-leader");
    await user.stepUntil(EVENTS.becameCandidate());
    const [candidate] = await user.nodesInRole("candidate");
    const actions = user.scope.getByRole("group", { name: new RegExp(`^${VOTE_REQUEST}, `) });
    const actOnMessage = async (action) => {
      await actions.getByRole("button", { name: action, exact: true }).click();
      await user.waitForRedraw();
      return (await user.events()).at(-1);
    };
    // One message is selected in the diagram, the others in the list of the node.
    await user.stepUntil(EVENTS.receivedVoteRequest());
    const box = await user.page.locator(".picture .message .shape").first().boundingBox();
    await user.page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
    assert.match(await actOnMessage(ACTIONS.drop), EVENTS.droppedByUser);
    const isLost = ({ classes }) => classes.includes("lost");
    assert.equal((await readDiagram(user)).messages.filter(isLost).length, 1);
    const select = async (index) => {
      await user.node(candidate).click();
      await user.button(new RegExp(`^${VOTE_REQUEST}, `)).nth(index).click();
    };
    const inFlight = async () =>
      (await readDiagram(user)).messages.filter((message) => !isLost(message)).length;
    const count = await inFlight();
    await select(0);
    assert.match(await actOnMessage(ACTIONS.duplicate), EVENTS.duplicatedByUser);
    assert.equal(await inFlight(), count + 1);
    await select(0);
    await actOnMessage(ACTIONS.deliver);
    assert.equal(await inFlight(), count + 1, "the request has arrived, and a vote is in flight");
    await user.scope.getByRole("checkbox", { name: "All events" }).check();
    const events = (await user.events()).join("\n");
    assert.match(events, EVENTS.receivedVoteRequestAndVoted);

    const [one, other] = (await user.nodes()).map(({ name }) => name)
      .filter((name) => name !== candidate);
    await user.node(one).click();
    await user.button(`${one} – ${other}`).click();
    const link = user.scope.getByRole("group", { name: `${one} – ${other}` });
    await link.getByRole("button", { name: `Cut ${one} → ${other}` }).click();
    await user.waitForRedraw();
    const { links } = await readDiagram(user);
    assert.deepEqual(links.filter((kind) => kind !== "open"), ["one-way"]);

    await user.actOnNode(one, ACTIONS.fireElectionTimer);
    await user.stepUntil(EVENTS.becameCandidate(one));
    await user.stepUntil(EVENTS.lostOnCutLink(one, other));
    await user.actOnNode(other, ACTIONS.fireElectionTimer);
    await user.stepUntil(EVENTS.receivedVoteRequest(one, other));
    assert.deepEqual(user.pageErrors, []);
  });

test("the actions never cover the node to which they belong", async (t) => {
  const site = await servePage(t);
  const fragment = `${scenarioFragment("leader-cut-off")}&t=545000`;
  for (const [width, height] of [[1280, 800], [820, 600], [390, 844], [320, 568]]) {
    const user = await PageUser.open(t, browser, site, { fragment, viewport: { width, height } });
    for (const { name } of await user.nodes()) {
      await user.page.keyboard.press("Escape");
      await user.node(name).click();
      await user.waitForRedraw();
      const covered = await user.page.evaluate((name) => {
        const actions = document.querySelector(".actions").getBoundingClientRect();
        const node = [...document.querySelectorAll(".picture .node")]
          .find((node) => node.querySelector(".name").textContent === name);
        return [".disc", ".log-strip"].some((part) => {
          const shape = node.querySelector(part).getBoundingClientRect();
          const middle = shape.top + shape.height / 2;
          return actions.left < shape.right && actions.right > shape.left
            && actions.top < middle && actions.bottom > middle;
        });
      }, name);
      assert.equal(covered, false, `${name} at ${width}×${height}`);
    }
  }
});

test("with a thousand nodes only some links are drawn, and the page still works", async (t) => {
  const site = await servePage(t);
  const user = await PageUser.open(t, browser, site, { fragment: "p=rumour&n=1000" });
  user.page.setDefaultTimeout(30_000);
  await user.press("One step forward");
  await user.waitForRedraw();
  assert.ok((await readDiagram(user)).links.length <= 400);
  const tools = user.scope.getByRole("group", { name: "Tools" });
  assert.equal(await tools.getByRole("button", { name: "Heal" }).isVisible(), false);
  await user.node("n500").focus();
  await user.page.keyboard.press("Enter");
  await user.button("n500 – n2").click();
  await user.scope.getByRole("group", { name: "n500 – n2" })
    .getByRole("button", { name: "Cut both directions" }).click();
  await tools.getByRole("button", { name: "Heal" }).waitFor();
  assert.ok((await readDiagram(user)).links.includes("cut"));
  assert.deepEqual(user.pageErrors, []);
});
