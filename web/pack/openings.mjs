// The first screen and the first step of each tour, in each language, as the program draws them.
// `web/loading/prerendered.js` shows them until the program has arrived.

import { prerenderer } from "./prerender.mjs";
import { minifiedStyles, requirePackage, source } from "./tools.mjs";

/**
 * The size of the picture in a window of 1280 by 800 pixels, and on a phone of 390 by 844, which
 * `tests/page/prerendered.test.mjs` checks. A tour's cards are arranged differently in other
 * shapes, so it is also drawn for 1920 by 950 and 390 by 664. A window scales the closest one.
 */
const SCENES = {
  first: [[768, 460], [390, 336]],
  tour: [[934, 644], [390, 458], [1402, 794], [390, 350]],
};

/** @type {() => string[]} */
export const tourIds = () => requirePackage("smol-toml")
  .parse(source("examples/tours/tours.toml")).tour.map((/** @type {any} */ { id }) => id);

/**
 * All openings, by names such as `en` for the first screen and `es-raft` for a tour.
 * @type {(page: import("./plain-page.mjs").PlainPage) => Promise<Record<string, Opening>>}
 */
export async function renderOpenings(page) {
  const render = await prerenderer(page);
  const languages = /name="languages" content="([^"]+)"/.exec(page.html)?.[1].split("|") ?? [];
  /** @type {Record<string, Opening>} */
  const openings = {};
  for (const language of languages) {
    for (const tour of ["", ...tourIds()]) {
      const visit = { fragment: tour && `tour=${tour}`, language };
      const renderings = [];
      for (const [index, scene] of (tour ? SCENES.tour : SCENES.first).entries()) {
        renderings.push(await render({ ...visit, isTouch: index % 2 === 1, scene }));
      }
      const [{ title, styles, stored }] = renderings;
      openings[language.split(",")[0] + (tour && `-${tour}`)] =
        { title, stored, styles: minifiedStyles(styles), pages: renderings.map((it) => it.page) };
    }
  }
  return openings;
}
