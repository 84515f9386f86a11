// The host page in examples/, and the HTML, the script and the addresses of docs/embedding.md.

import assert from "node:assert/strict";
import { test } from "node:test";
import { DIST, openMonitoredPage, serveFolders, serveHost, slowTest } from "./harness.mjs";
import { ROOT, blocks, read } from "./manual-pages.mjs";
import { browser } from "./shared-browser.mjs";

const PAGE = "docs/embedding.md";
const manualFrame = () => blocks(PAGE, "html").find((html) => html.startsWith("<iframe"));

/** Opens a host page in which the site of the manual's examples is a real one. */
async function openHost(t, html) {
  // The frame of the manual needs no header.
  const site = await serveFolders(t, { "/faultline/": DIST }, {});
  const body = html.replaceAll("https://example.org/", site);
  const host = await serveHost(t, `<!doctype html><html lang="en"><title>A course</title>${body}`);
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site, host]);
  return { page, host, pageErrors, frame: page.frameLocator("iframe") };
}

const button = (scope, name) => scope.getByRole("button", { name, exact: true });

test("the example's host page loads a story into a frame with play only, and drives it",
  async (t) => {
    const site = await serveFolders(t, { "/dist/": DIST, "/examples/": `${ROOT}examples` });
    const { page, pageErrors } = await openMonitoredPage(t, browser, [site]);
    await page.goto(`${site}examples/host.html`);
    const frame = page.frameLocator("iframe");
    await button(page, "Go to the question").click();
    await frame.getByText("Will n1 commit the write while it is cut off?").first().waitFor();
    await page.getByText("225 ms").waitFor();
    await page.getByRole("listitem").getByText("n1 becomes the leader of term 1").waitFor();
    assert.equal(await button(frame, "Crash").isVisible(), false);
    await button(frame, "No").click();
    await button(page, "Play").click();
    await page.getByText("225 ms").waitFor({ state: "detached" });
    assert.deepEqual(pageErrors, []);
  });

test("the manual's script drives the manual's frame", async (t) => {
  const [html, [script]] = [manualFrame(), blocks("docs/host-messages.md", "js")];
  const { page, host, pageErrors } = await openHost(t, `${html}<script>${script}</script>`);
  const logged = page.waitForEvent("console", (it) => /leader of term 2/.test(it.text()));
  await page.goto(host);
  await logged;
  assert.deepEqual(pageErrors, []);
});

slowTest("each query that the manual recommends shows the controls that it says", async (t) => {
  const expected = new Map([
    ["a story that the reader follows and answers", ["Continue"]],
    ["a run without its story, to play and step", ["One step back"]],
    ["a run that explains itself, and cannot be changed", ["One step back"]],
    ["a moving picture", []],
    ["a run that waits for the host page", ["Continue"]],
  ]);
  const rows = [...read(PAGE).matchAll(/^\| (.*) \| `(\?.*)` \|$/gm)];
  assert.deepEqual(rows.map((row) => row[1]), [...expected.keys()]);
  const html = manualFrame().replace(/\?.*#/, "?embed=1#");
  const { page, host, pageErrors, frame } = await openHost(t, html);
  await page.goto(host);
  for (const [, purpose, query] of rows) {
    await page.locator("iframe").evaluate((iframe, search) => new Promise((resolve) => {
      iframe.onload = () => resolve();
      iframe.src = Object.assign(new URL(iframe.src), { search }).href;
    }), query);
    await frame.getByRole("list", { name: "Nodes" }).waitFor({ state: "attached" });
    const shown = [];
    for (const name of ["Continue", "One step back", "Crash", "Undo", "Share"]) {
      if (await button(frame, name).isVisible()) shown.push(name);
    }
    assert.deepEqual(shown, expected.get(purpose), query);
    assert.equal(await frame.getByText("does not understand").count(), 0, query);
  }
  assert.deepEqual(pageErrors, []);
});
