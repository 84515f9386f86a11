// A trace that is dropped on the page plays with its own names, and stays in the browser.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { button, download, drop, visit } from "./course-user.mjs";
import { axeViolations, servePage, slowTest } from "./harness.mjs";
import { openTab } from "./menus.mjs";
import { browser } from "./shared-browser.mjs";

const example = (name) => readFileSync(new URL(`../../examples/${name}`, import.meta.url), "utf8");

test("a log and a history open as recordings, which neither branch nor become links", async (t) => {
  const { page, pageErrors } = await visit(t, browser, await servePage(t), "p=raft");
  const requests = [];
  page.on("request", (request) => requests.push(request));
  await button(page, "Share").waitFor();
  await drop(page, { "order.log": example("order.log") });
  const [panel, sentence] = [page.locator(".panel.recording"), page.locator(".sentence")];
  await panel.getByText(/with 3 nodes and 4 messages\..*cannot branch/).waitFor();
  await sentence.getByText("shop logs: hears that there is no book").waitFor();
  await page.locator(".space-time .labels").getByText("hears that there is no book").waitFor();
  assert.match(await page.locator(".clock").first().innerText(), /^step \d+$/);
  assert.equal(await button(page, "Crash").isVisible(), false);
  assert.equal(await page.getByRole("region", { name: "Playground" }).count(), 0);
  await page.locator(".view-menu > summary").click();
  await button(page.locator(".views"), "Sequence").waitFor();
  assert.deepEqual(await page.locator(".views button").allInnerTexts(), ["Graph", "Sequence"]);
  assert.deepEqual(await page.locator(".view-menu").getByRole("button").allInnerTexts(),
    ["Clients", "Why?", "Zoom in on the diagram", "Zoom out of the diagram"]);
  await page.keyboard.press("Escape");
  await button(page.locator(".sentence-bar"), "Why?").click();
  await page.locator(".cause-chain").getByText("store logs: has no copy left").waitFor();
  await page.getByRole("img", { name: /^A sequence diagram/ }).waitFor();
  await page.keyboard.press("Escape");

  await button(page, "Share").click();
  await page.getByRole("dialog").getByText("A link cannot carry a recording").waitFor();
  const saved = await download(page, "Save");
  assert.equal(JSON.parse(saved.buffer).nodes.length, 3);
  await page.keyboard.press("Escape");

  await drop(page, { "history.jsonl": example("stale-read.jsonl") });
  await sentence.getByText("The check fails: No single copy").waitFor();
  await page.locator(".client-view .verdict.broken").waitFor();
  assert.equal(await page.locator(".client-view .contradicts").count(), 1);
  assert.deepEqual(await axeViolations(page), []);
  assert.deepEqual(requests.filter((it) => it.method() !== "GET" || it.url().includes("?")), []);

  assert.equal(new URL(page.url()).hash, "#p=recording");
  await page.reload();
  await page.getByRole("alert").getByText("open the file of the recording").waitFor();
  assert.deepEqual(pageErrors, []);
});

slowTest("a scenario with something like a vector clock opens as a scenario", async (t) => {
  const { page, pageErrors } = await visit(t, browser, await servePage(t), "p=raft");
  await button(page, "Share").waitFor();
  const keys = '"format": 1, "protocol": "raft", "version": 1, "seed": 1, "config": {"servers": 3}';
  await drop(page, { "noted.json": `// note\n{${keys}, "title": "With a note"}` });
  await page.getByRole("heading", { level: 1, name: /With a note/ }).waitFor();
  await (await openTab(page, "Setup")).getByText("From “With a note”").waitFor();
  await drop(page, { "damaged.toml": `protocol = "raft"\ntitle = '{"n1":2}'\nseed = = 1` });
  await page.getByRole("alert").getByText(/line 3, column/).waitFor();
  assert.deepEqual(pageErrors, []);
});
