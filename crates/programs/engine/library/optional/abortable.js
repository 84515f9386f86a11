// How Node's functions that take a `signal` end early.

/** @typedef {{ signal?: AbortSignal }} Options */

/** @type {(signal: AbortSignal) => Error} */
export function abortError(signal) {
  const error = new Error("The operation was aborted", { cause: signal.reason });
  return Object.assign(error, { name: "AbortError", code: "ABORT_ERR" });
}

/**
 * A promise that is rejected when the signal aborts. `begin` returns how to stop what it began.
 * @type {(options: Options | undefined, begin: (resolve: (value: any) => void,
 *   reject: (error: unknown) => void) => () => unknown) => Promise<any>}
 */
export function abortable(options, begin) {
  const signal = options?.signal;
  return new Promise((resolve, reject) => {
    if (!signal) return void begin(resolve, reject);
    if (signal.aborted) return reject(abortError(signal));
    const onAbort = () => {
      stop();
      reject(abortError(signal));
    };
    /** @type {(settle: (value: any) => void) => (value: any) => void} */
    const ending = (settle) => (value) => {
      signal.removeEventListener("abort", onAbort);
      settle(value);
    };
    const stop = begin(ending(resolve), ending(reject));
    signal.addEventListener("abort", onAbort);
  });
}
