// A stand-in for Moodle's player of SCORM 1.2, with the habits that can cost a student work. They
// follow `mod/scorm/datamodels/scorm_12.js`, `request.js`, and `scorm_check_mode` in `lib.php`.

/** @typedef {Record<string, string>} Tracks the values of an attempt, by their names */

const STATUS = "cmi.core.lesson_status";

/**
 * The HTML of the player. It shows the package, and posts its commits to `/tracks`.
 * @param {Tracks} tracks what the server has
 * @param {boolean} isPreview
 */
export function playerPage(tracks, isPreview) {
  const isFinished = ["completed", "passed", "failed"].includes(tracks[STATUS] ?? "");
  const entered = isFinished ? "review" : "normal";
  const values = {
    [STATUS]: "not attempted",
    ...tracks,
    "cmi.core.lesson_mode": isPreview ? "browse" : entered,
    "cmi.core.student_id": "ann",
  };
  return `<!doctype html><link rel="icon" href="data:,">
    <script>window.API = (${runTime.toString()})(${JSON.stringify(values)});</script>
    <iframe src="/package/index.html"></iframe>`;
}

/**
 * The object `API`. This function runs in the browser.
 * @param {Tracks} values
 */
function runTime(values) {
  const sent = { ...values };
  let isRunning = false;
  let error = "0";

  /** Only what has changed is sent, and it counts as sent before the server has answered. */
  function store() {
    const changed = Object.entries(values).filter(([name, value]) => sent[name] !== value);
    Object.assign(sent, values);
    const request = new XMLHttpRequest();
    request.open("POST", "/tracks", false);
    // Without a network this throws.
    request.send(JSON.stringify(Object.fromEntries(changed)));
    return answer(request.status === 200, "101");
  }

  /** @type {(succeeded: boolean, code: string) => string} */
  function answer(succeeded, code) {
    error = succeeded ? "0" : code;
    return String(succeeded);
  }

  return {
    LMSInitialize() {
      const wasRunning = isRunning;
      isRunning = true;
      return answer(!wasRunning, "101");
    },
    /** @param {string} name */
    LMSGetValue(name) {
      return answer(isRunning, "301") === "true" ? values[name] ?? "" : "";
    },
    /** @type {(name: string, value: string) => string} */
    LMSSetValue(name, value) {
      if (isRunning) values[name] = value;
      return answer(isRunning, "301");
    },
    LMSCommit: () => (isRunning ? store() : answer(false, "301")),
    LMSFinish() {
      if (!isRunning) return answer(false, "301");
      isRunning = false;
      // This happens in every mode, also in a preview.
      const status = "cmi.core.lesson_status";
      if (values[status] === "not attempted") values[status] = "completed";
      return store();
    },
    LMSGetLastError: () => error,
  };
}
