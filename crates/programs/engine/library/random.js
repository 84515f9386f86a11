// Random numbers from the node's seed, by Doty-Humphrey's generator sfc32.

/** So many draws are thrown away, after which similar seeds have nothing in common. */
const WARM_UP = 15;

let [a, b, c, counter] = [0, 0, 0, 0];

/** 32 random bits. */
export function word() {
  const sum = (a + b + counter) | 0;
  counter = (counter + 1) | 0;
  a = b ^ (b >>> 9);
  b = (c + (c << 3)) | 0;
  c = (((c << 21) | (c >>> 11)) + sum) | 0;
  return sum >>> 0;
}

/** @type {(low: number, high: number) => void} */
export function seed(low, high) {
  [a, b, c, counter] = [0, low | 0, high | 0, 1];
  for (let draw = 0; draw < WARM_UP; draw += 1) word();
}

export const random = () => (word() * 2 ** 21 + (word() >>> 11)) / 2 ** 53;

const hex = () => word().toString(16).padStart(8, "0");

export const crypto = {
  randomUUID() {
    const all = hex() + hex() + hex() + hex();
    const variant = "89ab"[word() & 3];
    return `${all.slice(0, 8)}-${all.slice(8, 12)}-4${all.slice(13, 16)}-` +
      `${variant}${all.slice(17, 20)}-${all.slice(20)}`;
  },
  /** @type {(first: number, end?: number) => number} One argument is the end. */
  randomInt: (first, end) =>
    end === undefined ? Math.floor(random() * first) : first + Math.floor(random() * (end - first)),
};
