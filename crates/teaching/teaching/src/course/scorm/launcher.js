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
 * @property {boolean} [graded]
 * @property {boolean} [improvable]
 * @property {boolean} [moved]
 */
/** @typedef {Record<string, string | number>} Values values of the data model, by their names */

"use strict";

const RESUME_ID = 1;
const LOAD_ID = 2;
const NO_PLATFORM = "No learning platform was found. Your progress stays in this browser.";
const NOT_SAVED = "The learning platform has not saved your progress. Save a receipt to keep it.";
const NOT_RESUMED = "Your earlier progress could not be read; a later release may have written it. "
  + "It stays as it is, and the learning platform is told nothing of what you do now.";
const IN_REVIEW = "The learning platform has opened a finished attempt for review, so nothing that "
  + "you do now is saved or graded. To go on, start a new attempt, or ask your teacher to reset "
  + "this one. Save a receipt to keep what you do here.";
const IN_PREVIEW = "This is a preview, so nothing that you do now is saved or graded. To work on "
  + "the course, close the preview and enter the activity normally.";
const OPEN_ELSEWHERE = "You have opened this course in another tab or window, so nothing more "
  + "is saved here. Go on there, or leave this page and enter the activity again.";
const HANDED_IN = "You have handed in. If your teacher has asked for a receipt, submit that too.";
/** How often the student's place is saved, and what the platform has failed to save. */
const SAVE_INTERVAL_MS = 20_000;
/** The errors of a platform that has a record, and fails to give it: general, and not ready. */
const READ_ERRORS = ["101", "301"];

const courseFrame = /** @type {HTMLIFrameElement} */ (document.querySelector("iframe"));
const giveUp = /** @type {HTMLButtonElement} */ (document.querySelector("button"));
const handInOffer = /** @type {HTMLElement} */ (document.getElementById("hand-in"));
const started = performance.now();
/** @type {Api | undefined} */
let platform = connect();
/** What the frame is given when it starts, and again if it is reloaded. */
const kept = { item: get("cmi.core.lesson_location"), record: get("cmi.suspend_data") };
/** Whether the platform may have a record that this page has not read, and must not overwrite. */
let hasUnreadRecord = READ_ERRORS.includes(String(platform?.LMSGetLastError?.()));
/** @type {Progress | undefined} */
let latest;
const mode = get("cmi.core.lesson_mode");
/** A student who only looks at a finished attempt changes nothing. */
let isGraded = !["review", "browse"].includes(mode);
const firstStatus = get("cmi.core.lesson_status");
let isComplete = ["completed", "passed"].includes(firstStatus);
/**
 * What the platform has last confirmed.
 * @type {Values}
 */
let saved = {
  "cmi.suspend_data": kept.record,
  "cmi.core.lesson_location": kept.item,
  "cmi.core.score.raw": get("cmi.core.score.raw") || 0,
  "cmi.core.lesson_status": isComplete ? firstStatus : "incomplete",
};
/** Whether the platform has failed to save the latest progress. */
let isUnsaved = false;
/** Whether the student has done work that the platform was not told of. */
let hasWithheldWork = false;
/** Whether the student has gone to another step or item since the last commit. */
let hasMoved = false;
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
  if (!api || isTrue(api.LMSInitialize(""))) return api;
  // A platform also refuses if an earlier load of this page did not finish. Then it still answers.
  return api.LMSGetValue("cmi.core.lesson_status") ? api : undefined;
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

/**
 * Sets values and commits them, and returns whether the platform has saved them all.
 * @param {Values} values
 */
function commit(values) {
  try {
    const results = Object.entries(values).map(([name, value]) => set(name, value));
    return isTrue(platform?.LMSCommit("")) && !results.includes(false);
  } catch {
    // Without a network, Moodle passes on the exception of its request.
    return false;
  }
}

/** @param {string} text */
function warn(text) {
  /** @type {HTMLElement} */ (document.getElementById("warning")).textContent = text;
}

/**
 * Moodle marks an attempt that ends without a status as completed, even a preview, and from then on
 * opens it only for review. So the attempt gets a status before the course has loaded.
 */
function beginAttempt() {
  if (mode === "review") return warn(IN_REVIEW);
  const isNew = firstStatus === "not attempted" || (firstStatus === "" && !hasUnreadRecord);
  if (mode === "browse") {
    if (isNew) commit({ "cmi.core.lesson_status": "browsed" });
    return warn(IN_PREVIEW);
  }
  if (isNew || firstStatus === "browsed") {
    commit({ "cmi.core.lesson_status": "incomplete", "cmi.core.exit": "suspend" });
  }
  takeOverFromOtherTabs();
}

/**
 * A tab reads the record only once, so two tabs would overwrite each other's work. The one that was
 * opened last has the newest record, and the others stop saving.
 */
function takeOverFromOtherTabs() {
  const tabs = new BroadcastChannel(`faultline ${location.pathname} ${get("cmi.core.student_id")}`);
  tabs.addEventListener("message", () => {
    isGraded = false;
    giveUp.hidden = handInOffer.hidden = true;
    // The course would confirm answers that are not saved. It stays only for an unsaved receipt.
    if (!isUnsaved && !hasWithheldWork) courseFrame.style.display = "none";
    warn(OPEN_ELSEWHERE);
  });
  tabs.postMessage("opened");
}

function keepUnreadRecord() {
  hasUnreadRecord = true;
  giveUp.hidden = !isGraded;
  if (isGraded) warn(NOT_RESUMED);
}

function giveUpUnreadRecord() {
  hasUnreadRecord = false;
  giveUp.hidden = true;
  warn("");
  courseFrame.focus();
  if (latest) report(latest);
}

function handIn() {
  isComplete = true;
  warn(HANDED_IN);
  courseFrame.focus();
  if (latest) report(latest);
}

/** @param {object} message */
function send(message) {
  courseFrame.contentWindow?.postMessage({ app: "faultline", v: 1, ...message }, "*");
}

function resume() {
  hasResumed = false;
  const [name, student] = [get("cmi.core.student_name"), get("cmi.core.student_id")];
  send({ type: "resume", id: RESUME_ID, record: kept.record, name, student });
}

function load() {
  const item = /^\d+$/.test(kept.item) ? `&item=${kept.item}` : "";
  send({ type: "load", id: LOAD_ID, link: `${courseFrame.dataset.link}${item}` });
}

/**
 * A commit blocks the page until the platform's server has answered. So work is saved at once, but
 * the student's place only now and then.
 * @param {Progress} progress
 */
function receive(progress) {
  const { item, record, moved } = progress;
  const hasNoNewWork = latest && (moved || record === latest.record);
  hasMoved ||= record !== latest?.record || item !== latest.item;
  hasWithheldWork ||= Boolean(latest) && !hasNoNewWork && mode !== "browse";
  latest = progress;
  Object.assign(kept, { record, item: String(item ?? "") });
  if (!hasNoNewWork) report(progress);
}

/** @param {Progress} progress */
function report(progress) {
  const { done, count, record } = progress;
  hasMoved = false;
  if (!isGraded || hasUnreadRecord) return;
  hasWithheldWork = false;
  // Moodle opens a completed attempt only for review, so it would not store a later correction.
  isComplete ||= done === count && !progress.improvable;
  handInOffer.hidden = isComplete || done < count;
  // The points of graded homework come from the receipt, so not even a retry sends a score.
  if (progress.graded) delete saved["cmi.core.score.raw"];
  save({
    "cmi.suspend_data": record,
    "cmi.core.lesson_location": kept.item,
    ...(progress.graded ? {} : prepareScore(progress)),
    "cmi.core.lesson_status": isComplete ? "completed" : "incomplete",
  });
}

/**
 * Sets the range of the score, and returns the score to be saved.
 * @param {Progress} progress
 * @returns {Values}
 */
function prepareScore({ done, count, score, max }) {
  // A platform need not have these two.
  set("cmi.core.score.min", 0);
  set("cmi.core.score.max", 100);
  const share = max > 0 ? score / max : done / count;
  return { "cmi.core.score.raw": Math.round(share * 10_000) / 100 };
}

/** @param {Values} values */
function save(values) {
  // Moodle sends only the values that differ from its last commit, even if that commit failed.
  // After a commit of the old values, it sends the new ones again.
  if (isUnsaved) commit(saved);
  // Set now, since a browser that is killed gives no chance later.
  const session = { "cmi.core.exit": "suspend", "cmi.core.session_time": sessionTime() };
  isUnsaved = !commit({ ...values, ...session });
  if (isUnsaved) return warn(NOT_SAVED);
  saved = values;
  if (document.getElementById("warning")?.textContent === NOT_SAVED) warn("");
}

function saveWhatWaits() {
  if ((isUnsaved || hasMoved) && latest && platform) report(latest);
}

/** As `0000:12:05`. */
function sessionTime() {
  const seconds = Math.floor((performance.now() - started) / 1000);
  const parts = [Math.min(Math.floor(seconds / 3600), 9999), Math.floor(seconds / 60) % 60];
  return [...parts, seconds % 60].map((part, place) => `${part}`.padStart(place ? 2 : 4, "0"))
    .join(":");
}

function finish() {
  saveWhatWaits();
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
    if (hasResumed && platform) receive(data);
  }
});
giveUp.addEventListener("click", giveUpUnreadRecord);
handInOffer.querySelector("button")?.addEventListener("click", handIn);
addEventListener("online", saveWhatWaits);
setInterval(saveWhatWaits, SAVE_INTERVAL_MS);
// A phone may end a hidden page without another event.
document.addEventListener("visibilitychange", () => document.hidden && saveWhatWaits());
addEventListener("beforeunload", (event) => {
  if (isUnsaved || hasWithheldWork) event.preventDefault();
});
addEventListener("pagehide", finish);
// A page that comes back from the browser's history has finished, and must begin again.
addEventListener("pageshow", ({ persisted }) => persisted && location.reload());

if (platform) beginAttempt();
else warn(NO_PLATFORM);
if (hasUnreadRecord) keepUnreadRecord();
courseFrame.src = "faultline.html";
