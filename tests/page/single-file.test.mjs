// The single HTML file runs from a disk and in any frame without a request, and carries a run.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { DIST, openMonitoredPage, serveHost, servePage, slowTest } from "./harness.mjs";
import { PageUser, openStory, scenarioFragment, tourLink } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";
import { openShare, saveFile } from "./sharing.mjs";
import { routeFromNow } from "./timing.mjs";
import { loadedFaces } from "./typeface.mjs";

const SLOT = '<script id="faultline-opens" type="application/json">';
const PAXOS = scenarioFragment("two-phases", "paxos");

const empty = () => readFileSync(`${DIST}faultline.html`, "utf8");

/** The file with its slot filled, as `docs/hosting.md` describes it. */
const filled = (opens) =>
  empty().replace(`${SLOT}{}`, () => SLOT + JSON.stringify(opens).replaceAll("<", "\\u003c"));

/** Opens a file from the disk. Any other request is an error of the page. */
async function openFromDisk(t, name, content, address = "") {
  const folder = await mkdtemp(join(tmpdir(), "faultline-"));
  t.after(() => rm(folder, { recursive: true }));
  await writeFile(join(folder, name), content);
  const url = pathToFileURL(join(folder, name)).href;
  const { page, pageErrors } = await openMonitoredPage(t, browser, [url]);
  await page.addInitScript(() => {
    addEventListener("DOMContentLoaded", () => { globalThis.firstTitle = document.title; });
  });
  await page.goto(url + address);
  return new PageUser(page, page, pageErrors);
}

async function saveAsWebPage(user) {
  const { name, bytes } = await saveFile(user.scope, "Web page (HTML)");
  return [name, bytes];
}

test("the file has all protocols and concepts, and requests nothing", async (t) => {
  const user = await openFromDisk(t, "all.html", empty());
  await tourLink(user.page).waitFor();
  await openStory(user.page, "Paxos", "Two phases");
  await user.heading(/Two phases/).waitFor();
  await user.press("Help");
  await user.scope.getByText("This file has everything in it").waitFor();
  assert.ok((await loadedFaces(user.page)).includes("Arimo 700"));
  await user.closeDialog();
  await user.page.evaluate(() => { location.hash = "c=quorum"; });
  await user.heading(/Quorum/).waitFor();
  assert.deepEqual(user.pageErrors, []);
});

slowTest("it opens what its slot says, unless the address says something else", async (t) => {
  const title = "</script><!-- $& Выборы";
  const file = filled({ fragment: PAXOS, options: "theme=dark&autoplay=0", title });
  const theme = (user) => user.page.locator("html").getAttribute("data-theme");
  const user = await openFromDisk(t, "paxos.html", file);
  await user.heading(/Two phases/).waitFor();
  assert.equal(await theme(user), "dark");
  assert.equal(await user.page.evaluate(() => globalThis.firstTitle), title);
  const other = await openFromDisk(t, "other.html", file, "?theme=light#p=echo");
  await other.heading(/Echo/).waitFor();
  assert.equal(await theme(other), "light");
  assert.deepEqual([...user.pageErrors, ...other.pageErrors], []);
});

slowTest("it runs in a sandbox from a server without headers, and in srcdoc", async (t) => {
  const file = filled({ fragment: PAXOS });
  const url = await serveHost(t, file);
  const escaped = file.replaceAll("&", "&amp;").replaceAll('"', "&quot;");
  for (const source of [`src="${url}"`, `srcdoc="${escaped}"`]) {
    const frame = `<iframe sandbox="allow-scripts" width="1200" height="700" ${source}></iframe>`;
    const host = await serveHost(t, frame);
    // Here even asking for service workers throws, unless the harness has removed them.
    const options = { serviceWorkers: "allow" };
    const { page, pageErrors } = await openMonitoredPage(t, browser, [host, url], options);
    await page.goto(host);
    const user = new PageUser(page, page.frameLocator("iframe"), pageErrors);
    await user.heading(/Two phases/).waitFor();
    await user.scope.locator('header a[href="#map"]').click();
    await user.scope.locator(".map-region").first().waitFor();
    assert.deepEqual(pageErrors, []);
  }
});

test("the site saves a changed run as such a file, and so does that file", async (t) => {
  const user = await PageUser.open(t, browser, await servePage(t));
  await user.actOnNode("n2", "Crash");
  const nodes = await user.nodes();
  const saved = await openFromDisk(t, ...await saveAsWebPage(user), "?autoplay=0&panels=events");
  assert.match(saved.page.url(), /the-first-leader\.html/);
  await saved.waitUntilBuilt();
  assert.ok((await saved.events()).some((event) => /n2.*crash|crash.*n2/i.test(event)));
  assert.equal((await saved.nodes()).length, nodes.length);
  await saved.page.evaluate((fragment) => { location.hash = fragment; }, PAXOS);
  await saved.heading(/Two phases/).waitFor();
  const again = await openFromDisk(t, ...await saveAsWebPage(saved));
  await again.heading(/Two phases/).waitFor();
  assert.deepEqual([user, saved, again].flatMap(({ pageErrors }) => pageErrors), []);
});

slowTest("saving says when the file is slow to arrive, and when the site lacks it", async (t) => {
  const user = await PageUser.open(t, browser, await servePage(t));
  await routeFromNow(user.page, "**/faultline.html", async (route) => {
    await user.scope.getByText("when all of it has arrived").waitFor();
    await route.fulfill({ status: 404, body: "no" });
  });
  await openShare(user.scope, "Files");
  await user.scope.getByRole("radio", { name: "Web page (HTML)" }).check();
  await user.press("Save");
  await user.scope.getByText("faultline.html did not arrive").waitFor();
});

slowTest("a damaged file says so, and shows no other run", async (t) => {
  const damaged = [
    empty().replace(`${SLOT}{}`, `${SLOT}{"fragment":"p=paxos`),
    filled({ fragment: 7 }),
    empty().replace(/(?<=data-file="page.wasm">.{100}).{4}/, "AAAA"),
  ];
  for (const content of damaged) {
    const user = await openFromDisk(t, "damaged.html", content);
    await user.heading("This file is damaged").waitFor();
  }
});

test("the site's index.html on a disk says why it cannot run, and leads to the file", async (t) => {
  const url = pathToFileURL(DIST).href;
  const { page } = await openMonitoredPage(t, browser, [url]);
  await page.goto(`${url}index.html#${PAXOS}`);
  await page.getByRole("alert").filter({ hasText: "page on disk" }).waitFor();
  await page.getByRole("link", { name: /faultline\.html/ }).click();
  await page.getByRole("heading", { level: 1, name: /Two phases/ }).waitFor();
});
