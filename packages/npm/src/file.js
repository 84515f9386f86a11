// Reads the file that the attribute `src` names, for the frame, which may fetch nothing else.

import { isOn } from "./address.js";
import { FaultLineError } from "./error.js";

/** The longest text that a frame takes, in UTF-16. */
const FILE_BYTES_MAX = 2 * 1_048_576 + 2;

/**
 * The text of a file in UTF-8, or in UTF-16 if its byte order mark says so. The message `load`
 * takes only text, and the frame may be of another release, so it cannot be given the bytes.
 * @param {Uint8Array} bytes
 */
function decode(bytes) {
  const mark = (bytes[0] << 8) | bytes[1];
  const encoding = mark === 0xfffe ? "utf-16le" : mark === 0xfeff ? "utf-16be" : "utf-8";
  return new TextDecoder(encoding, { fatal: true }).decode(bytes);
}

/** @param {string} src @param {string} base @param {AbortSignal} signal */
export async function fetchText(src, base, signal) {
  try {
    const url = new URL(src, base);
    if (url.protocol === "file:") throw new Error("a page on disk cannot read files; use `link`");
    const response = await fetch(url, { signal });
    if (!response.ok || !response.body) throw new Error(`its server answers ${response.status}`);
    const [reader, parts] = [response.body.getReader(), /** @type {BlobPart[]} */ ([])];
    let length = 0;
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      length += part.value.length;
      if (length > FILE_BYTES_MAX) {
        await reader.cancel();
        throw new Error("it is larger than a scenario may be");
      }
      parts.push(part.value);
    }
    return decode(new Uint8Array(await new Blob(parts).arrayBuffer()));
  } catch (error) {
    const { message } = /** @type {Error} */ (error);
    throw new FaultLineError("file", `${src} cannot be read: ${message}.`);
  }
}

/**
 * The requests that open a file. The options of the address have gone to the run before it.
 * @param {string} scenario
 * @param {URLSearchParams} options
 */
export function openingRequests(scenario, options) {
  /** @type {[string, Record<string, unknown>?][]} */
  const requests = [["load", { scenario }]];
  const [above, below = 1] = (options.get("speed") ?? "").split("/").map(Number);
  const [speed, timeUs] = [above / below, Math.round(Number(options.get("t")) * 1_000)];
  if (speed > 0 && speed <= 100) requests.push(["setSpeed", { speed }]);
  if (timeUs > 0) requests.push(["seek", { timeUs }]);
  const unattended = options.get("controls") === "none" ? "1" : options.get("loop");
  const plays = isOn(options.get("autoplay") ?? unattended);
  if (plays && !options.has("start")) requests.push(["play"]);
  return requests;
}
