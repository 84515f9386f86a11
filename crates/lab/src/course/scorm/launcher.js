// The host page of a course in a learning platform. It gives the frame what the platform has kept,
// and tells the platform of each `progress`, by the run-time environment of SCORM 1.2.

/**
 * @typedef {object} Api
 * @property {(empty: "") => unknown} LMSInitialize
 * @property {(name: string) => unknown} LMSGetValue
 * @property {(name: string, value: string) => unknown} LMSSetValue
 * @property {(empty: "") => unknown} LMSCommit
 * @property {(empty: "") => unknown} LMSFinish
 * @property {() => unknown} [LMSGetLastError]
 */
/**
 * @typedef {object} Progress
 * @property {number} done
 * @property {number} count
 * @property {number} score
 * @property {number} max
 * @property {number | null} item
 * @property {string} record
 */

"use strict";

const RESUME_ID = 1;
const LOAD_ID = 2;
const NO_PLATFORM = "No learning platform was found. Your progress stays in this browser.";
const NOT_SAVED = "The learning platform has not saved your progress. Save a receipt to keep it.";
const NOT_RESUMED = "Your earlier progress could not be read; a later release may have written it. "
  + "It stays as it is, and the learning platform is told nothing of what you do now.";
/** The errors of a platform that has a record, and fails to give it: general, and not ready. */
const READ_ERRORS = ["101", "301"];

const courseFrame = /** @type {HTMLIFrameElement} */ (document.querySelector("iframe"));
const giveUp = /** @type {HTMLButtonElement} */ (document.querySelector("button"));
const started = performance.now();
/** @type {Api | undefined} */
let platform = connect();
/** What the frame is given when it starts, and again if it is reloaded. */
const kept = { item: get("cmi.core.lesson_location"), record: get("cmi.suspend_data") };
/** Whether the platform may have a record that this page has not read, and must not overwrite. */
let hasUnreadRecord = READ_ERRORS.includes(String(platform?.LMSGetLastError?.()));
/** @type {Progress | undefined} */
let latest;
/** A student who only looks at a finished attempt changes nothing. */
const isGraded = !["review", "browse"].includes(get("cmi.core.lesson_mode"));
let isComplete = ["completed", "passed"].includes(get("cmi.core.lesson_status"));
/** Before the frame has the platform's record, its progress may be another student's. */
let hasResumed = false;

/**
 * The object `API` of a window or of the nearest one around it.
 * @param {Window} view
 * @returns {Api | undefined}
 */
function findApi(view) {
  try {
    const api = /** @type {Window & { API?: Api }} */ (view).API;
    if (api) return api;
  } catch {
    // A window of another origin cannot be read, but one further out may be ours.
  }
  return view.parent && view.parent !== view ? findApi(view.parent) : undefined;
}

/** @returns {Api | undefined} */
function connect() {
  const opener = window.opener ?? window.top?.opener;
  const api = findApi(window) ?? (opener ? findApi(opener) : undefined);
  return api && isTrue(api.LMSInitialize("")) ? api : undefined;
}

/**
 * The standard asks for the string, and some platforms return a boolean.
 * @param {unknown} answer
 */
function isTrue(answer) {
  return String(answer) === "true";
}

/** @param {string} name */
function get(name) {
  return String(platform?.LMSGetValue(name) ?? "");
}

/**
 * @param {string} name
 * @param {string | number} value
 */
function set(name, value) {
  return isTrue(platform?.LMSSetValue(name, String(value)));
}

/** @param {string} text */
function warn(text) {
  /** @type {HTMLElement} */ (document.getElementById("warning")).textContent = text;
}

function keepUnreadRecord() {
  hasUnreadRecord = true;
  giveUp.hidden = !isGraded;
  warn(NOT_RESUMED);
}

function giveUpUnreadRecord() {
  hasUnreadRecord = false;
  giveUp.hidden = true;
  warn("");
  courseFrame.focus();
  if (latest) report(latest);
}

/** @param {object} message */
function send(message) {
  courseFrame.contentWindow?.postMessage({ app: "faultline", v: 1, ...message }, "*");
}

function resume() {
  hasResumed = false;
  send({ type: "resume", id: RESUME_ID, record: kept.record, name: get("cmi.core.student_name") });
}

function load() {
  const item = /^\d+$/.test(kept.item) ? `&item=${kept.item}` : "";
  send({ type: "load", id: LOAD_ID, link: `${courseFrame.dataset.link}${item}` });
}

/** @param {Progress} progress */
function report(progress) {
  const { done, count, score, max, item, record } = progress;
  latest = progress;
  Object.assign(kept, { record, item: String(item ?? "") });
  if (!isGraded || hasUnreadRecord) return;
  isComplete ||= done === count;
  // A platform need not have these two.
  set("cmi.core.score.min", 0);
  set("cmi.core.score.max", 100);
  const share = max > 0 ? score / max : done / count;
  const results = [
    set("cmi.suspend_data", record),
    set("cmi.core.lesson_location", kept.item),
    set("cmi.core.score.raw", Math.round(share * 10_000) / 100),
    set("cmi.core.lesson_status", isComplete ? "completed" : "incomplete"),
    // Set now, since a browser that is killed gives no chance later.
    set("cmi.core.exit", "suspend"),
    set("cmi.core.session_time", sessionTime()),
    isTrue(platform?.LMSCommit("")),
  ];
  if (results.includes(false)) warn(NOT_SAVED);
  else if (document.getElementById("warning")?.textContent === NOT_SAVED) warn("");
}

/** As `0000:12:05`. */
function sessionTime() {
  const seconds = Math.floor((performance.now() - started) / 1000);
  const parts = [Math.min(Math.floor(seconds / 3600), 9999), Math.floor(seconds / 60) % 60];
  return [...parts, seconds % 60].map((part, place) => `${part}`.padStart(place ? 2 : 4, "0"))
    .join(":");
}

function finish() {
  if (isGraded) {
    set("cmi.core.exit", "suspend");
    set("cmi.core.session_time", sessionTime());
  }
  platform?.LMSFinish("");
  platform = undefined;
}

addEventListener("message", ({ source, data }) => {
  if (source !== courseFrame.contentWindow || data?.app !== "faultline") return;
  if (data.type === "ready") {
    (platform ? resume : load)();
  } else if (data.id === RESUME_ID && data.type === "reply") {
    hasResumed = true;
    load();
  } else if (data.id === RESUME_ID && kept.record) {
    keepUnreadRecord();
    kept.record = "";
    resume();
  } else if (data.type === "error") {
    warn(`The course could not be opened: ${data.message}`);
  } else if (data.type === "progress" && data.course === courseFrame.dataset.course) {
    if (hasResumed && platform) report(data);
  }
});
giveUp.addEventListener("click", giveUpUnreadRecord);
addEventListener("pagehide", finish);
// A page that comes back from the browser's history has finished, and must begin again.
addEventListener("pageshow", ({ persisted }) => persisted && location.reload());

if (!platform) warn(NO_PLATFORM);
if (hasUnreadRecord) keepUnreadRecord();
courseFrame.src = "faultline.html";
