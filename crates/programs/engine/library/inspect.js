// Values as text for the log, much as Node writes them, in one line.

const DEPTH_MAX = 4;
const ITEMS_MAX = 100;
const NAME = /^[A-Za-z_$][\w$]*$/;

/** @type {(value: any, outer?: unknown[]) => string} `outer` has the objects that contain it */
export function inspect(value, outer = []) {
  switch (typeof value) {
    case "string":
      return value.includes("'") || value.includes("\n") ? JSON.stringify(value) : `'${value}'`;
    case "bigint":
      return `${value}n`;
    case "function":
      return `[Function: ${value.name || "anonymous"}]`;
    case "object":
      return value === null ? "null" : inspectObject(value, outer);
    default:
      return String(value);
  }
}

/** @type {(value: any, outer: unknown[]) => string} */
function inspectObject(value, outer) {
  if (value instanceof Error || value instanceof RegExp) return errorText(value);
  if (value instanceof Date) return value.toJSON() ?? "Invalid Date";
  if (outer.includes(value)) return "[Circular]";
  const name = Object.getPrototypeOf(value)?.constructor?.name ?? "Object";
  if (outer.length > DEPTH_MAX) return `[${name}]`;
  const path = [...outer, value];
  const inner = (/** @type {unknown} */ item) => inspect(item, path);
  if (Array.isArray(value)) return listed("[", value, value.length, inner, "]");
  if (value instanceof Set) return listed(`Set(${value.size}) {`, value, value.size, inner, "}");
  if (value instanceof Map) {
    const entry = (/** @type {unknown[]} */ [key, item]) => `${inner(key)} => ${inner(item)}`;
    return listed(`Map(${value.size}) {`, value, value.size, entry, "}");
  }
  const keys = Object.keys(value);
  /** @type {(key: string) => string} */
  const field = (key) => `${NAME.test(key) ? key : inner(key)}: ${inner(value[key])}`;
  return listed(name === "Object" ? "{" : `${name} {`, keys, keys.length, field, "}");
}

/**
 * QuickJS does not say what is "not a function". `src/diagnosis/` reads that at the position.
 * @type {(error: any) => string}
 */
export function errorText(error) {
  const text = String(error);
  if (!text.startsWith("TypeError: not a ")) return text;
  const position = /program\.js:(\d+:\d+)/.exec(error.stack)?.[1];
  return position ? `${text} (at ${position})` : text;
}

/**
 * @type {(open: string, items: Iterable<any>, count: number, write: (item: any) => string,
 *   close: string) => string}
 */
function listed(open, items, count, write, close) {
  const parts = [];
  for (const item of items) {
    if (parts.length === ITEMS_MAX) break;
    parts.push(write(item));
  }
  if (count > ITEMS_MAX) parts.push(`... ${count - ITEMS_MAX} more items`);
  return count === 0 ? open + close : `${open} ${parts.join(", ")} ${close}`;
}

/** @type {(value: unknown) => string} */
const plain = (value) => (typeof value === "string" ? value : inspect(value));

/** @type {Record<string, (value: any) => unknown>} */
const PLACEHOLDERS = {
  "%s": plain,
  "%d": Number,
  "%i": (value) => parseInt(value),
  "%f": parseFloat,
  "%j": (value) => JSON.stringify(value),
  "%o": (value) => inspect(value),
  "%O": (value) => inspect(value),
};

/** @type {(...values: unknown[]) => string} The arguments of `console.log` as one text. */
export function format(...values) {
  const [first] = values;
  if (typeof first !== "string" || values.length === 1 || !first.includes("%")) {
    return values.map(plain).join(" ");
  }
  let next = 1;
  const filled = first.replace(/%[sdifjoO%]/g, (mark) => {
    if (mark === "%%") return "%";
    return next < values.length ? String(PLACEHOLDERS[mark](values[next++])) : mark;
  });
  return [filled, ...values.slice(next).map(plain)].join(" ");
}
