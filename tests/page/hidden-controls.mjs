// Finds the controls that a reader cannot see whole, or cannot press.

/** Runs in the page: one sentence for each control that is covered or cut off. */
export function hiddenControls() {
  /** These must be in sight without scrolling. */
  const ALWAYS_IN_SIGHT = ".answer:enabled, .story-controls button, .tab-bar button";
  const isShown = (it) => it.checkVisibility({ opacityProperty: true, visibilityProperty: true });
  const fits = (box, { left, top, right, bottom }) =>
    box.left > left - 1.5 && box.top > top - 1.5 &&
    box.right < right + 1.5 && box.bottom < bottom + 1.5;

  function fault(control, box) {
    const outer = (it) =>
      (getComputedStyle(it).position === "absolute" ? it.offsetParent : it.parentElement);
    for (let around = outer(control); around; around = outer(around)) {
      const { overflowX, overflowY, display } = getComputedStyle(around);
      if (overflowY === "visible" || display === "contents") continue;
      if (fits(box, around.getBoundingClientRect())) continue;
      const scrolls = [overflowX, overflowY].includes("auto") && !control.matches(ALWAYS_IN_SIGHT);
      return scrolls ? "" : `is cut off by .${around.className}`;
    }
    if (!fits(box, { left: 0, top: 0, right: innerWidth, bottom: innerHeight })) {
      return "leaves the window";
    }
    if (control.matches("button") && control.scrollWidth > control.clientWidth + 1) {
      return "is too narrow for its text";
    }
    const [x, y] = [box.left + box.width / 2, box.top + box.height / 2];
    const [across, down] = [box.width * 0.3, box.height * 0.3];
    const cover = [[x - across, y], [x + across, y], [x, y - down], [x, y + down]]
      .map((point) => document.elementFromPoint(...point))
      .find((it) => !control.contains(it) && !it.contains(control));
    return cover ? `is covered by ${cover.localName}.${cover.getAttribute("class")}` : "";
  }

  const controls = document.querySelectorAll("button, a[href], summary, input, select");
  return [...controls].flatMap((control) => {
    const [box] = control.getClientRects();
    // The picture lays out its own buttons, and some controls are only for screen readers.
    if (!isShown(control) || box.height <= 1 || control.closest(".stage, .visually-hidden")) {
      return [];
    }
    const found = fault(control, box);
    return found ? [`“${control.ariaLabel ?? control.textContent.trim()}” ${found}`] : [];
  });
}
