// The bundled typeface, as the browser has it.

/** Waits for the regular and the bold face, and gives the names of all faces that have arrived. */
export async function loadedFaces(page) {
  const names = await page.waitForFunction(() => {
    const loaded = [...document.fonts].filter(({ status }) => status === "loaded");
    const hasBoth = new Set(loaded.map(({ weight }) => weight)).size === 2;
    return hasBoth && loaded.map(({ family, weight }) => `${family} ${weight}`).sort();
  });
  return names.jsonValue();
}
