// The dialog Share, as its user handles it. A scope is a page or a frame.

import { readFile } from "node:fs/promises";

const button = (scope, name) => scope.getByRole("button", { name, exact: true });

/** Opens a form, and before it the dialog unless that is open. Returns the form's pane. */
export async function openShare(scope, form = "Link") {
  const forms = scope.getByRole("group", { name: "Share as" });
  if (!await forms.isVisible()) await button(scope, "Share").click();
  await button(forms, form).click();
  return scope.getByRole("dialog").getByRole("group", { name: form, exact: true });
}

/** Shows the options that the open form has folded away. */
export const unfold = (scope) => scope.getByText("More options", { exact: true }).click();

/** Presses a button of a form, and returns the name and the content of the file that it saves. */
export async function save(pane, name = "Save") {
  const saved = pane.page().waitForEvent("download", { timeout: 120_000 });
  const [file] = await Promise.all([saved, button(pane, name).click()]);
  return { name: file.suggestedFilename(), bytes: await readFile(await file.path()) };
}

/** Saves the picture of a form as "PNG", "SVG" or "PDF". */
export async function savePicture(scope, format, form = "Picture") {
  const pane = await openShare(scope, form);
  await pane.getByLabel("File format").selectOption(format);
  return save(pane);
}

/** Saves one of the files in the form *Files*. */
export async function saveFile(scope, name = "This run (JSON)") {
  const pane = await openShare(scope, "Files");
  await pane.getByRole("radio", { name }).check();
  return save(pane);
}

/** The SVG that a form shows as its preview. */
export async function previewedSvg(pane) {
  const address = await pane.getByRole("group", { name: "Preview" }).locator("img")
    .getAttribute("src");
  return decodeURIComponent(address.slice(address.indexOf(",") + 1));
}

/** What `read` finds in the root of an SVG file, which is shown in an empty tab. The content
 * security policy of the page would refuse the file's style, which holds its typeface. */
export async function inViewer(page, svg, read) {
  const viewer = await page.context().newPage();
  try {
    const root = await viewer.evaluateHandle((text) => document.body.appendChild(
      new DOMParser().parseFromString(text, "image/svg+xml").documentElement), String(svg));
    await viewer.evaluate(() => Promise.all([...document.fonts].map((face) => face.load())));
    return await root.evaluate(read);
  } finally {
    await viewer.close();
  }
}
