// The scene `script` of `bench.mjs`: from a key in a script to the new picture.

import { openMonitoredPage } from "./harness.mjs";

const KEYS = 100;
const FRAME_MS = 1000 / 60;
const ROUNDS = 11;
/** The runs that are written down, each with its link and the time that it was played to. */
const RUNS = [
  ["1 s of Raft", "p=raft&scene=sandbox", 1_000],
  ["60 s of Raft", "p=raft&scene=sandbox", 60_000],
];
const SENTENCE = "Now n1 leads, and sends AppendEntries to n2 and n3 although n5 is down.";

/** Elections, writes, crashes, captions and expectations. The last line is typed on. */
const SCRIPT = [
  "raft A B C D E",
  "title A long lecture",
  "A times out",
  "> A leads five servers.",
  ...Array.from({ length: ROUNDS }, (_, round) => [
    `crash ${"BCDE"[round % 4]}`,
    `write x=${round} at A`,
    `> A commits x=${round} although one server is down.`,
    `expect x=${round} is committed`,
    `restart ${"BCDE"[round % 4]}`,
  ]).flat(),
  "write y=1 at A",
];

/** Runs in the page: the time from the next key until a text is painted, or begins to fade. */
function timeUntilDrawn([selector, text, isWanted]) {
  globalThis.drawn = new Promise((resolve) => {
    addEventListener("keydown", ({ timeStamp }) => {
      const check = () => {
        const count = (part) => part.textContent.split(text).length - 1;
        const whole = document.querySelector(selector);
        const fading = [...whole.querySelectorAll(".fading text")].map(count);
        if ((count(whole) > fading.reduce((sum, it) => sum + it, 0)) === isWanted) {
          resolve(performance.now() - timeStamp);
        } else {
          afterFrame();
        }
      };
      const afterFrame = () => requestAnimationFrame(() => setTimeout(check));
      afterFrame();
    }, { once: true, capture: true });
  });
}

/** Types a digit into the value of the last write and deletes it, again and again. */
async function typeAction(page, site) {
  await page.goto(`${site}#write`);
  await page.getByRole("textbox").fill(SCRIPT.join("\n"));
  await page.locator(".picture").getByText("y=1").first().waitFor();
  await page.locator(".zoom-buttons").waitFor({ state: "attached" });
  for (let left = " at A".length; left > 0; left -= 1) await page.keyboard.press("ArrowLeft");
  const times = [];
  for (let key = 0; key < KEYS; key += 1) {
    const isTyped = key % 2 === 0;
    await page.evaluate(timeUntilDrawn, [".picture", "y=17", isTyped]);
    await page.keyboard.press(isTyped ? "7" : "Backspace");
    times.push(await page.evaluate(() => globalThis.drawn));
    await page.waitForTimeout(100);
  }
  return times;
}

/** Crashes a node at the end of a run, writes the run down, and types a caption for that moment. */
async function typeCaption(page, address, ms) {
  const press = (name, scope = page) => scope.getByRole("button", { name, exact: true }).click();
  await page.goto(address);
  await page.locator(`.timeline[aria-valuenow="${ms}"]`).waitFor();
  await page.locator('.node-button[data-node="n5"]').click();
  await press("Crash", page.locator(".actions"));
  await press("Write this down");
  await page.locator(".figure-caption").getByText(/n5.*crash/).waitFor();
  await press("Add caption");
  const times = [];
  for (const [index, key] of [...SENTENCE].entries()) {
    const typed = SENTENCE.slice(0, index + 1).trim();
    await page.evaluate(timeUntilDrawn, [".figure-caption", typed, true]);
    await page.keyboard.type(key);
    times.push(await page.evaluate(() => globalThis.drawn));
    await page.waitForTimeout(100);
  }
  return times;
}

/** Types into an action of a script of 60 lines, and into a caption of each of the runs. */
export async function measureScript(browser, site, t, summary) {
  const captions = RUNS.map(([run, link, ms]) =>
    ["caption", { run }, (page) => typeCaption(page, `${site}?autoplay=0&t=${ms}#${link}`, ms)]);
  const action = ["script", { lines: SCRIPT.length }, (page) => typeAction(page, site)];
  const measures = [];
  for (const [name, subject, type] of [action, ...captions]) {
    const { page, close } = await openMonitoredPage(t, browser, [site]);
    const times = await type(page);
    await close();
    const about = { ...subject, seen: "from the key until the new picture is painted" };
    const frames = times.map((ms) => ms / FRAME_MS);
    measures.push(
      { measure: `page.${name}_key_ms`, ...about, ...summary(times) },
      { measure: `page.${name}_key_frames`, ...about, ...summary(frames) },
    );
  }
  return measures;
}
