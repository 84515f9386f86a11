// Loads figures when the reader comes near them. Browsers would load a lazy frame screens ahead.

/** How near the reader has to come. */
const NEAR = "25% 0px";
/** A figure that takes longer than this no longer holds up the others. */
const TURN_MS_MAX = 8_000;

/**
 * The figure that is loading. Others wait for it: they would only share its connection, and they
 * may no longer be near once it has its height.
 * @type {Promise<unknown> | null}
 */
let currentLoad = null;

/**
 * @param {Element} element
 * @param {AbortSignal} signal
 * @param {() => Promise<unknown>} load settles when the figure is shown, or never will be
 */
export function loadWhenNear(element, signal, load) {
  /** @type {((value?: unknown) => void) | undefined} */
  let endTurn;
  const nearness = new IntersectionObserver((entries) => {
    // A figure that the reader has left no longer holds up the others.
    if (signal.aborted || !entries.at(-1)?.isIntersecting) return endTurn?.();
    if (endTurn) return;
    if (currentLoad) {
      nearness.disconnect();
      void currentLoad.then(() => signal.aborted || nearness.observe(element));
      return;
    }
    currentLoad = new Promise((resolve) => {
      endTurn = resolve;
      setTimeout(resolve, TURN_MS_MAX);
      load().then(resolve, resolve);
    }).then(() => {
      nearness.disconnect();
      currentLoad = null;
    });
  }, { rootMargin: NEAR });
  nearness.observe(element);
  signal.addEventListener("abort", () => nearness.disconnect());
}
