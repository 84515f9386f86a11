// The manual in the site: its links, its search, how it looks, and the link to it from Help.

import assert from "node:assert/strict";
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";
import { TOPICS } from "../../packages/manual/ranking.mjs";
import { Search } from "../../packages/manual/search.mjs";
import { DIST, axeViolations, openMonitoredPage, servePage, slowTest } from "./harness.mjs";
import { press } from "./page-object.mjs";
import { read } from "./manual-pages.mjs";
import { browser } from "./shared-browser.mjs";

const SITE = pathToFileURL(DIST);

/** The site is below a path, because the manual must not assume that it is at the root. */
async function open(t, path, profile) {
  const site = `${await servePage(t, "/lab/")}lab/`;
  const opened = await openMonitoredPage(t, browser, [site], profile);
  await opened.page.goto(site + path);
  return { ...opened, site };
}

/** Whether a link leads to a file of the site, and to the heading that it names. */
function resolves(link, from) {
  const url = new URL(link, from);
  if (url.protocol !== "file:" || url.pathname === SITE.pathname) return true;
  const file = fileURLToPath(url);
  if (!url.href.startsWith(SITE.href) || !existsSync(file)) return false;
  const id = decodeURIComponent(url.hash.slice(1));
  return !id || readFileSync(file, "utf8").includes(` id="${id}"`);
}

test("every link and picture of the manual resolves, and so does every link from Help", () => {
  const names = readdirSync(`${DIST}manual`, { recursive: true });
  const pages = names.filter((name) => name.endsWith(".html"));
  assert.ok(pages.length > 70);
  const broken = pages.flatMap((name) => {
    const page = new URL(`manual/${name}`, SITE);
    const links = readFileSync(page, "utf8").matchAll(/<\w+ [^<>]*?(?:href|src)="([^"]*)"/g);
    const missing = [...links].filter(([, link]) => !resolves(link, page));
    return missing.map(([, link]) => `${name}: ${link}`);
  });
  assert.deepEqual(broken, []);

  const fromHelp = read("web/src/dialog/manual.rs").match(/(?<=")manual\/[^"]+/g);
  assert.deepEqual(fromHelp.filter((link) => !resolves(link, SITE)), []);
  assert.ok(!resolves("manual/gone.html", SITE) && !resolves("manual/page.html#gone", SITE));
});

test("the search finds a section, with the keyboard alone", async (t) => {
  const { page, pageErrors, site } = await open(t, "manual/guides/student.html");
  const field = page.getByRole("searchbox");
  await field.fill('"xyzzy"');
  await page.getByText("No page matches").waitFor();
  await page.keyboard.press("Escape");
  await page.getByRole("heading", { name: "Your first ten minutes" }).waitFor();

  await field.fill("nginx");
  await page.getByRole("link", { name: "Hosting › Headers" }).waitFor();
  await page.keyboard.press("Enter");
  await page.keyboard.press("Enter");
  await page.waitForURL(`${site}manual/hosting.html#headers`);
  assert.deepEqual(pageErrors, []);
});

test("a whole question finds the page that answers it", () => {
  const search = new Search(JSON.parse(readFileSync(`${DIST}manual/search.json`, "utf8")));
  const expected = {
    "import grades into Moodle": "grading.html",
    "Does it work without internet?": "hosting.html",
    "How do I install it on a Mac?": "install.html",
    "translate the interface into German": "languages.html",
    "How do I add a new protocol?": "writing-a-protocol.html",
    "What is write skew?": "transactions.html",
    "model checking": "search.html",
    "rumor mongering": "protocols/rumour.html",
    "keybo": "page.html",
    "notebok": "python.html",
    '"content security policy"': "hosting.html",
    '"policy security content"': undefined,
    "?!": undefined,
  };
  const best = Object.keys(expected).map((query) => [query, search.find(query).pages[0]?.[0].path]);
  assert.deepEqual(Object.fromEntries(best), expected);

  const { pages, stems } = search.find("LaTeX");
  assert.match(search.excerpt(pages[0][0], stems).join(""), /SVG/);
  assert.deepEqual([...stems].filter((stem) => /^late(?!x)/.test(stem)), []);
  assert.deepEqual(Object.keys(TOPICS).filter((link) => !resolves(`manual/${link}`, SITE)), []);
});

slowTest("a page fits a narrow phone, and is accessible in both themes", async (t) => {
  for (const [colorScheme, width] of [["light", 320], ["dark", 1280]]) {
    const profile = { colorScheme, viewport: { width, height: 700 } };
    const { page, pageErrors } = await open(t, "manual/guides/first-node.html", profile);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width);
    assert.deepEqual([...await axeViolations(page), ...pageErrors], []);
  }
});

test("Help opens the page about what is open, and nothing else loads the manual", async (t) => {
  for (const [fragment, title] of [["p=raft", "Using the page"], ["p=code", "Your own code"]]) {
    const requests = [];
    const prepare = (page) => page.on("request", (request) => requests.push(request.url()));
    const { page, pageErrors } = await open(t, `#${fragment}`, { prepare });
    await page.locator(".node-button").first().waitFor();
    await press(page, "Help");
    const link = page.getByRole("dialog", { name: "Help" })
      .getByRole("link", { name: "Open the manual" });
    const [manual] = await Promise.all([page.context().waitForEvent("page"), link.click()]);
    await manual.getByRole("heading", { level: 1, name: title }).waitFor();
    assert.deepEqual([...requests.filter((url) => url.includes("/manual/")), ...pageErrors], []);
  }
});
