// Loads story.toml into the frame of host.html, and drives it. See docs/host-messages.md.

const frame = /** @type {HTMLIFrameElement} */ (document.querySelector("iframe"));
const controls = /** @type {HTMLFieldSetElement} */ (document.querySelector("fieldset"));
const output = /** @type {HTMLOutputElement} */ (document.querySelector("output"));
const leaders = /** @type {HTMLOListElement} */ (document.querySelector("ol"));

/** The id of the request that loads the story, by which its answer is known. */
const LOAD_ID = 1;
const scenario = await (await fetch("story.toml")).text();
let isReady = false;

/** @param {{ type: string } & Record<string, string | number>} message */
function send(message) {
  frame.contentWindow?.postMessage({ app: "faultline", v: 1, ...message }, "*");
}

addEventListener("message", ({ source, data }) => {
  if (source !== frame.contentWindow || data?.app !== "faultline") return;
  if (data.type === "ready" && !isReady) {
    isReady = true;
    send({ type: "load", scenario, id: LOAD_ID });
  } else if (data.type === "reply" && data.id === LOAD_ID) {
    controls.disabled = false;
  } else if (data.type === "tick") {
    output.textContent = `${Math.round(data.timeUs / 1000)} ms`;
  } else if (data.type === "event" && data.kind === "leads") {
    leaders.appendChild(document.createElement("li")).textContent = data.text;
  } else if (data.type === "error") {
    output.textContent = data.message;
  }
});
// The frame may have been ready before this script listened.
send({ type: "hello" });

document.querySelector("#play")?.addEventListener("click", () => send({ type: "play" }));
document.querySelector("#pause")?.addEventListener("click", () => send({ type: "pause" }));
document.querySelector("#question")?.addEventListener("click", () => {
  send({ type: "pause" });
  send({ type: "seek", timeUs: 225_000 });
});
