// A student writes a node in the page, finds what breaks it, mends it and shares the run.

import assert from "node:assert/strict";
import { test } from "node:test";
import { axeViolations, openMonitoredPage, serveHost, servePage, slowTest } from "./harness.mjs";
import { drop } from "./course-user.mjs";
import { PageUser } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";

const GOSSIP = `const node = require('faultline');
const seen = new Set();
node.on('topology', req => node.reply(req, { type: 'topology_ok' }));
node.on('broadcast', req => {
  console.log('<b>got</b>', req.body.message);
  seen.add(req.body.message);
  node.reply(req, { type: 'broadcast_ok' });
});
node.on('gossip', req => req.body.values.forEach(value => seen.add(value)));
node.on('read', req => node.reply(req, { type: 'read_ok', messages: [...seen] }));
setInterval(() => {
  for (const peer of node.nodeIds()) node.send(peer, { type: 'gossip', values: [...seen] });
}, 2000);
node.main();`;
const ENDLESS = GOSSIP.replace("  seen.add(req.body.message);", "  while (seen.size >= 0) {}");
/** A search, on a machine that does other work too. */
const SEARCH = { timeout: 60_000 };

const open = (t, site, fragment) => PageUser.open(t, browser, site, { story: true, fragment });
const editor = (user) => user.scope.getByRole("textbox", { name: /^The program of every node/ });
const verdict = (user, name) => user.scope.getByRole("heading", { name }).waitFor(SEARCH);

async function write(user, code) {
  await editor(user).click();
  await user.page.keyboard.press("Control+A");
  await user.page.keyboard.insertText(code);
}

async function sharedLink(user) {
  await user.press("Share");
  await user.scope.getByText("anyone who gets one can read the code").waitFor();
  const link = await user.scope.getByRole("textbox", { name: "Link" }).inputValue();
  await user.closeDialog();
  return link;
}

test("a broadcast fails under a partition, is mended, and is sent as a link", async (t) => {
  const site = await servePage(t);
  const user = await open(t, site, "");
  await user.press("Your own code");
  await verdict(user, "Correct while nothing fails");
  await user.press("Find a run that breaks it");
  await verdict(user, "Wrong in this run");
  await user.scope.getByText(/^Log of n\d$/).waitFor();
  await user.button(/^Show where it was lost/).first().click();
  await user.scope.locator(".shown-line", { hasText: "type: 'gossip'" }).waitFor();
  await user.scope.getByText(/^Faults: /).waitFor();
  assert.deepEqual(await axeViolations(user.page), []);

  await write(user, GOSSIP);
  await user.page.keyboard.press("Control+Enter");
  await verdict(user, "Correct in this run, with its faults");
  await user.button(/<b>got<\/b>/).first().click(SEARCH);
  assert.match(await user.scope.locator(".shown-line").innerText(), /console\.log/);
  const link = await sharedLink(user);

  const other = await open(t, site, link.split("#")[1]);
  await other.scope.getByText("This link or file carries a program").waitFor();
  await verdict(other, "Correct in this run, with its faults");
  assert.equal(await other.seconds(), await user.seconds());
  const [theirs, ours] = [await other.exportedEvents(), await user.exportedEvents()];
  assert.ok(theirs.some((event) => event.includes("<b>got</b>")));
  assert.deepEqual(theirs, ours.slice(0, theirs.length));
  assert.deepEqual([user.pageErrors, other.pageErrors], [[], []]);
});

slowTest("a finding shows its cycle, log or register, and leads to each request", async (t) => {
  const user = await open(t, await servePage(t), "p=code");
  const figure = user.scope.locator(".evidence").first();
  for (const [workload, shown] of [
    ["txn-list-append", ".transactions .call"], ["kafka", ".log-excerpt .wrong"],
    ["lin-kv", ".calls .wrong"],
  ]) {
    await user.page.goto(`${user.page.url().split("#")[0]}#p=code&scene=${workload}`);
    await verdict(user, "Correct while nothing fails");
    await user.press("Find a run that breaks it");
    await verdict(user, "Wrong in this run");
    await figure.locator(shown).first().waitFor();
    const call = figure.getByRole("button").first();
    const seconds = Number((await call.innerText()).match(/(\d+\.\d+) s/)[1]);
    await call.click();
    await user.page.waitForFunction(() => !document.querySelector('[aria-busy="true"]'));
    assert.equal(await user.seconds(), seconds, workload);
    assert.deepEqual(await axeViolations(user.page), []);
  }
  assert.deepEqual(user.pageErrors, []);
});

test("a program that is dropped on the picture runs, or is told where to go", async (t) => {
  const user = await open(t, await servePage(t), "");
  await drop(user.page, { "gossip.js": GOSSIP });
  await user.scope.getByText("it is a program: open “Your own code”").waitFor();
  await user.press("Your own code");
  await verdict(user, "Correct while nothing fails");
  await drop(user.page, { "endless.js": ENDLESS });
  await verdict(user, "The program has stopped with an error");
  assert.deepEqual(user.pageErrors, []);
});

slowTest("on a phone an exercise begins with its task", async (t) => {
  const [fragment, viewport] = ["p=code&scene=exercise-unique-ids", { width: 390, height: 844 }];
  const site = await servePage(t);
  const { page } = await openMonitoredPage(t, browser, [site], { viewport });
  await page.goto(`${site}#${fragment}`);
  await page.getByText("No two answers may have the same id").waitFor();
  await page.locator(".code-expand").click();
  await page.locator(".node-button").first().waitFor();
});

slowTest("an endless loop shows its line, also in the single file in a sandbox", async (t) => {
  const site = await servePage(t);
  const host = await serveHost(t, `<iframe sandbox="allow-scripts" width="1200" height="750"
    src="${site}faultline.html?autoplay=0#p=code"></iframe>`);
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site, host]);
  await page.goto(host);
  const user = await PageUser.inFrame(page, page.frameLocator("iframe"), pageErrors);
  await user.scope.getByText("This browser does not keep your code here").waitFor();
  await write(user, ENDLESS);
  await user.press("Run");
  await verdict(user, "The program has stopped with an error");
  assert.match(await user.scope.locator(".failed-line").innerText(), /while/);
  await user.scope.getByText(/^Cause: .*broadcast/).waitFor();
  await write(user, GOSSIP);
  await user.press("Run");
  await verdict(user, "Correct while nothing fails");
  assert.deepEqual(pageErrors, []);
});

slowTest("what is typed is no shortcut, and survives a reload and a stranger's link", async (t) => {
  const site = await servePage(t);
  const stranger = await open(t, site, "p=code");
  await write(stranger, GOSSIP);
  await stranger.press("Run");
  const link = await sharedLink(stranger);
  await stranger.page.close();

  const user = await open(t, site, "p=code");
  const { keyboard } = user.page;
  await editor(user).click();
  await keyboard.press("Control+Home");
  await keyboard.type("// will it work? a=b+c-0 ");
  assert.equal(await user.seconds(), 0);
  await keyboard.press("Escape");
  await keyboard.press("Tab");
  assert.equal(await user.scope.locator(".cm-content:focus").count(), 0);
  const mine = () => editor(user).getByText("// will it work? a=b+c-0").waitFor();
  await user.reload();
  await mine();
  // Until then the history has the plain link, which leads to the code that was written last.
  await user.page.waitForURL(/#s1=/);

  await user.page.evaluate((hash) => { location.hash = hash; }, link.split("#")[1]);
  await user.button("Your own code is kept.").waitFor();
  await write(user, "// theirs, changed");
  await user.page.goBack();
  await mine();
  await user.press("Files");
  await user.press("Starting code");
  await editor(user).getByText("// will it work?").waitFor({ state: "detached" });
  await user.press("Files");
  await user.button(/^broadcast · \d+ lines/).click();
  await mine();
  assert.deepEqual(user.pageErrors, []);
});
