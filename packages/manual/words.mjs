// How the search of the manual compares words.

import { stemmer } from "../../tests/page/node_modules/stemmer/index.js";

/** The words of a question that do not say what it is about. */
const STOP_WORDS = new Set(`a about an and any anyone are as at be been but by can could did do does
  doesn don for from get give happen happens has have how i if in into is isn it its know let like
  m me mean means much my need of on or our please possible put s see should so some t than that the
  their them there these they this to up us use using via want was way we were what when where which
  who why will with without work works would you your faultline simulate simulation
  still`.split(/\s+/));

/** What readers may write, and what the manual says instead. */
const SYNONYMS = {
  "marks score gradebook autograder": "grade",
  "lms vle ilias brightspace sakai": "platform moodle scorm",
  "cheat plagiarism forge fake": "trust prove determined",
  "submit submission": "receipt",
  "quiz worksheet": "exam problem question",
  "professor instructor teacher": "lecturer teacher",
  "latex tikz beamer overleaf": "latex svg draw",
  "powerpoint keynote": "slides",
  "image screenshot": "picture png",
  "video movie animation": "film gif",
  "internet wifi": "offline",
  "deploy apache": "hosting",
  "website": "site",
  "iframe": "frame",
  "shortcut hotkey": "keyboard",
  "mobile tablet ipad iphone android": "touch phone",
  "accessibility blind": "screen keyboard",
  "gdpr ferpa telemetry": "privacy",
  "cli shell": "terminal",
  "mac": "macos",
  "jupyter": "notebook",
  "localize french german italian japanese portuguese russian": "language translate",
  "create add": "make write",
  "implement": "write",
  "algorithm": "protocol",
  "custom": "own",
  "beginner quickstart": "tutorial",
  "dark": "theme",
  "rewind undo": "back branch",
  "kill": "crash",
  "packet": "message",
  "gossip": "rumour epidemic",
  "2pc 3pc": "phase commit",
  "tla tlc": "exhaustive",
  "maximum": "limit",
  "fast performance benchmark": "speed",
  "upgrade": "update release compatibility",
};

/** A word, with the signs of names such as C++. */
export const WORD = /[\p{L}\p{N}]+(?:\+\+)?/gu;

/** @type {(text: string) => string[]} */
export const wordsOf = (text) => text.toLowerCase().match(WORD) ?? [];

/** @param {string} word */
export const isStopWord = (word) => STOP_WORDS.has(word);

/** What all forms of a word share, in British or American spelling. @param {string} word */
export const stemOf = (word) => stemmer(word.normalize("NFD").replace(/\p{M}/gu, "")
  .replace(/(...[iy])s(?=e|a|ing)/, "$1z").replace(/(...)our/, "$1or")
  .replace("licenc", "licens").replace("practic", "practiz").replace(/^embeds?$/, "embedded"));

const synonyms = new Map(Object.entries(SYNONYMS).flatMap(([asked, said]) =>
  wordsOf(asked).map((word) => [stemOf(word), wordsOf(said).map(stemOf)])));

/** @type {(stem: string) => string[]} */
export const synonymsOf = (stem) => synonyms.get(stem) ?? [];
