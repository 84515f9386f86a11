// The styles of `steps.js`. Sizes and colours are those of `web/src/figure/figure.css` and
// `wanted_height` in `web/src/opening/frame.rs`, so that the live figure takes over unnoticed.

const OWN_TEXT = `font: 16px/1.4 Arimo, Arial, sans-serif;
  text-align: start; letter-spacing: normal; text-shadow: none; white-space: normal;
  overflow-wrap: anywhere`;

/** The viewer gives the element its height, and the frame lies over it. */
export const VIEWER_STYLES = `:host { position: relative }
  iframe { position: absolute; inset: 0 } iframe[inert] { opacity: 0 } slot { display: none }
  .steps { ${OWN_TEXT}; --line: #dde1ee; --soft: #4a577c; --control: 34px;
    container-type: inline-size; display: flex; flex-direction: column; box-sizing: border-box;
    height: 100%; max-height: var(--faultline-fit, max(300px, 100svh - 24px)); overflow: hidden;
    border: 1px solid var(--line); border-radius: 12px; background: #fff; color: #141b33 }
  .steps.dark { --line: #2a3768; --soft: #a9b5d3; background: #0d1326; color: #e8ecf8 }
  .replaced, .captions > :not([aria-current]) { visibility: hidden }
  .stage { position: relative; flex: auto; height: clamp(420px, 60cqw, 480px); min-height: 0 }
  .stage img { position: absolute; width: 100%; height: 100%; object-fit: scale-down }
  .captions { flex: none; display: grid; align-items: start; min-height: 2.8em; max-height: 14em;
    overflow-y: auto; padding: 6px 16px }
  .captions > * { grid-area: 1 / 1 }
  .controls { flex: none; display: flex; align-items: center; gap: 8px; height: var(--control);
    padding: 4px 16px 12px calc(24px + max(40px, var(--control))); font-size: 14px;
    font-variant-numeric: tabular-nums; white-space: nowrap }
  .controls[hidden] { height: 0; visibility: hidden }
  .controls > span { color: var(--soft) }
  .note { font-size: 12px; line-height: 1.1; white-space: normal }
  button { flex: none; display: flex; align-items: center; justify-content: center; font: inherit;
    min-width: var(--control); height: var(--control); padding: 0 8px 0 4px; cursor: pointer;
    border: 1px solid var(--line); border-radius: 8px; background: none; color: inherit }
  button::before { content: ""; width: 5px; height: 5px; margin: 6px; border: solid;
    border-width: 0 0 1px 1px; rotate: 45deg; translate: 2px }
  button:focus-visible { outline: 2px solid #8b5cf6; outline-offset: 2px }
  .next { flex-direction: row-reverse; padding: 0 4px 0 8px; border-color: transparent;
    background: #7c3aed; color: #fff; font-weight: 600 }
  .next::before { rotate: 225deg; translate: -2px }
  [aria-disabled=true] { opacity: 0.45; cursor: default }
  @media (pointer: coarse) { .steps { --control: 44px } }
  @container (max-width: 497px) {
    .captions { min-height: 4.2em; padding-inline: 8px; font-size: 15px }
    .controls { gap: 6px; padding: 4px 8px 8px calc(16px + max(40px, var(--control))) }
    .controls button { padding: 0 } button span { display: none } }`;

/**
 * On paper the strip takes the place of everything else. On a slide its size is contained, or the
 * browser would move rows to a next page that the deck cuts off.
 */
export const STRIP_STYLES = `.strip { display: none }
  .answer { padding: 0 0.5em; border: 1px dashed #7a88b2; border-radius: 6px; font-size: 0.875em }
  @media print {
    :host { height: auto !important; max-height: none !important; overflow: visible }
    iframe, slot, .steps { display: none }
    .strip { ${OWN_TEXT}; display: grid; grid-template-columns: repeat(var(--columns), 1fr);
      gap: 12px 16px; font-size: 10pt; background: #fff; color: #141b33 }
    figure { margin: 0; min-width: 0; break-inside: avoid }
    figure img { display: block; box-sizing: border-box; width: 100%; height: auto;
      max-height: 9cm; border: 1px solid #dde1ee; border-radius: 8px; object-fit: contain }
    figcaption { display: flex; gap: 0.4em; padding: 4px } b { flex: none }
    :host([data-on-slide]) .strip { contain: size; height: var(--faultline-fitted, 420px);
      box-sizing: border-box; padding: 8px; border-radius: 12px;
      grid-auto-rows: minmax(0, 1fr); grid-template-columns: repeat(var(--slide-columns), 1fr) }
    :host([data-on-slide]) figure { display: flex; flex-direction: column; justify-content: center }
    :host([data-on-slide]) img { flex: 0 1 auto; min-height: 0; max-height: none } }`;
