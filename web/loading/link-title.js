// Says what a link leads to while the program is still on its way: the title that its sender has
// given the run, or else the name of its system.

/// <reference path="loader.d.ts" />

/** `web/pack/link-names.mjs` fills this in. @type {Record<string, string>} */
const systems = JSON.parse("{}");
/** `READ_CHARS_MAX` of `lab/scenario/src/sources/link.rs`. */
const LINK_CHARS_MAX = 64 << 10;
const TITLE_CHARS_MAX = 200;

const loader = /** @type {Loader} */ (globalThis.faultlineLoader);

loader.link = () => new URLSearchParams(location.hash.slice(1, LINK_CHARS_MAX));

loader.record = async () => {
  try {
    const packed = atob((loader.link().get("s1") ?? "").replaceAll("-", "+").replaceAll("_", "/"));
    const stream = new Blob([Uint8Array.from(packed, (byte) => byte.charCodeAt(0))]).stream();
    const { value } =
      await stream.pipeThrough(new DecompressionStream("deflate-raw")).getReader().read();
    return JSON.parse(new TextDecoder().decode(value)) ?? {};
  } catch {
    return {};
  }
};

async function showTitle() {
  const link = loader.link();
  if (!link.has("s1") && !link.has("p")) return;
  const { title, protocol = link.get("p") } = await loader.record();
  const system = Object.hasOwn(systems, protocol) ? systems[protocol] : "";
  const own = typeof title === "string" && title !== "Playground" ? title : "";
  const text = own.slice(0, TITLE_CHARS_MAX) || system;
  await loader.parsed;
  if (!text || !document.querySelector(".starting")) return;
  document.title = `${text} · Faultline`;
  const heading = { className: "link-title", textContent: text, dir: "auto" };
  document.body.append(Object.assign(document.createElement("h1"), heading));
}

showTitle();
