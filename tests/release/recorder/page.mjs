// Adds to a release's `page.jsonl` what it lacks, from the page in `dist/`. A record that an
// earlier release has already is left out.
//
//   node tests/release/recorder/page.mjs COMMIT

import { appendFileSync, existsSync, readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { launch, servePage } from "../../page/harness.mjs";
import { LAB_PANELS, PageUser } from "../../page/page-object.mjs";
import { observer } from "../../page/release-observations.mjs";
import { workInputs } from "./page_work.mjs";

const RELEASES = new URL("../", import.meta.url);
const FOLDER = new URL(`${process.argv[2]}/`, RELEASES);
/** After this time the page has loaded all that it shows. */
const SETTLING_MS = 4_000;
const ECHO = "p=echo&scene=there-and-back";

/** Every option of the query with each of its values, and whether the run goes on playing. */
const QUERIES = [
  ["autoplay=0&theme=dark&motion=full&lang=en"],
  ["embed=1&autoplay=no&theme=light&controls=full&motion=1&edit=1"],
  ["embed=true&controls=play&motion=reduced&theme=contrast&panels=sentence&t=120"],
  ["embed=yes&controls=none&motion=none&panels=none&theme=auto&lang=en-GB"],
  ["embed=0&motion=0&edit=0&panels=library,events,sentence&speed=1/50&t=30&utm_source=x"],
  ["embed=1&start=click&motion=auto&panels=inspector,properties,captions&speed=0.5&loop=0"],
  ["autoplay=1&panels=events&speed=0.001&until=500&loop=1", true],
  ["autoplay=false&theme=mauve&panels=events"],
];

const state = { type: "getState" };
const SCENARIO = JSON.stringify({ format: 1, protocol: "echo", version: 1, seed: 2,
  config: { nodes: 2 }, inputs: [{ at_us: 0, do: "pause", node: "n2" }], open_us: 5 });
const CONVERSATIONS = {
  requests: [ECHO, [
    { type: "hello" }, state, { type: "step" }, state, { type: "seek", timeUs: 200_000 }, state,
    { type: "stepBack" }, state, { type: "seek", events: 1 }, state, { type: "getLink" },
    { type: "load", scenario: SCENARIO }, state, { type: "load", link: "#p=echo&n=4&t=30000" },
    state, { type: "setSpeed" }, { type: "explode" }, { type: "load" }, { type: "seek" },
    { type: "load", link: "p=chess" }, { type: "setSpeed", speed: -1 },
    { type: "seek", timeUs: "soon" },
  ]],
  playing: ["p=raft&scene=first-leader", [
    { type: "setSpeed", speed: 1 }, { type: "play", waitFor: { type: "event", timeUs: 652_279 } },
    { type: "hello", waitFor: { type: "tick" } }, { type: "pause" },
    { type: "seek", timeUs: 300_000 }, state,
  ]],
  swarm: ["p=rumour&scene=ten-thousand", [{ type: "hello" }, { type: "getLink" }]],
};

/** Crashes a node, then goes back and pauses another; shares the run as a link and as a file. */
async function sharedRun(t, browser, site) {
  const user = await PageUser.open(t, browser, site, { fragment: `${ECHO}&t=30000` });
  const step = async (key, times) => {
    for (let done = 0; done < times; done += 1) {
      await user.page.keyboard.press(key);
      await user.waitForRedraw();
    }
  };
  await user.actOnNode("n3", "Crash");
  await step("l", 5);
  await step("j", 3);
  await user.actOnNode("n1", "Pause");
  await step("l", 2);
  const link = await user.link();
  await user.press("Share");
  const [download] =
    await Promise.all([user.page.waitForEvent("download"), user.press("Save as a file")]);
  return { fragment: link.split("#")[1], text: readFileSync(await download.path(), "utf8") };
}

/** Makes every choice that the page remembers, and returns what it has stored. */
async function stored(t, browser, site) {
  const fragment = `${ECHO}&t=30000`;
  const user = await PageUser.open(t, browser, site, { fragment });
  const { page } = user;
  for (let press = 0; press < 2; press += 1) await user.press(/^Theme: /);
  await user.press("Story");
  await page.getByLabel("Title").fill("My lecture");
  await page.getByLabel("What there is to say").first().fill("Welcome, “all” of you.");
  await user.press(/^Help/);
  await page.getByRole("checkbox", { name: /^Single keys/ }).uncheck();
  await page.goto(`${site}?autoplay=0#c=quorum`);
  await user.press("Deep dive");
  const kept = await page.evaluate(() => [{ ...localStorage }, { ...sessionStorage }]);
  return { local: kept[0], session: kept[1], fragment };
}

async function inputs(t, browser, site) {
  const { fragment, text } = await sharedRun(t, browser, site);
  return [
    ...QUERIES.map(([query, playing]) => [`address/${query}`, { query, fragment: ECHO, playing }]),
    ["address/shared", { query: `autoplay=0${LAB_PANELS}`, fragment }],
    ["concept/quorum", { fragment: "c=quorum" }],
    ["concept/map", { fragment: "map" }],
    ["file/saved", { text }],
    ["storage/all", await stored(t, browser, site)],
    ...Object.entries(CONVERSATIONS)
      .map(([name, [fragment, requests]]) => [`host/${name}`, { fragment, requests }]),
    ...await workInputs(t, browser, site, FOLDER),
  ];
}

/** @param {URL} path */
const linesOf = (path) =>
  (existsSync(path) ? readFileSync(path, "utf8").split("\n").filter(Boolean) : []);

test("the page is recorded", async (t) => {
  const path = new URL("page.jsonl", FOLDER);
  const known = linesOf(path).map((line) => JSON.parse(line).name);
  const recorded =
    readdirSync(RELEASES).flatMap((name) => linesOf(new URL(`${name}/page.jsonl`, RELEASES)));
  const [browser, site] = [await launch(), await servePage(t)];
  t.after(() => browser.close());
  for (const [name, given] of await inputs(t, browser, site)) {
    if (known.includes(name)) continue;
    await t.test(name, async (t) => {
      const read = await (await observer(t, browser, site)).open({ name, given });
      await setTimeout(SETTLING_MS);
      const line = JSON.stringify({ name, given, gives: await read() });
      if (!recorded.includes(line)) appendFileSync(path, `${line}\n`);
    });
  }
});
