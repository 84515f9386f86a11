// Text as bytes and back, in the encodings of Node's `Buffer`.

/** The functions of QuickJS that are newer than the types with which this file is checked. */
const Bytes = /** @type {any} */ (Uint8Array);

/** Taken now, because a program may have functions of its own with these names. */
const { escape, unescape } = globalThis;

/** How many bytes are passed to a function at once. */
const SLICE = 4096;

/** A character of UTF-8 with several bytes, or as much of one as is right. */
const SEQUENCE = new RegExp([
  "[\xc2-\xdf][\x80-\xbf]",
  "(?:\xe0[\xa0-\xbf]|[\xe1-\xec\xee\xef][\x80-\xbf]|\xed[\x80-\x9f])[\x80-\xbf]?",
  "(?:\xf0[\x90-\xbf]|[\xf1-\xf3][\x80-\xbf]|\xf4[\x80-\x8f])[\x80-\xbf]{0,2}",
  "[\x80-\xff]",
].join("|"), "g");

/** @type {(bytes: Uint8Array) => string} */
function readLatin1(bytes) {
  let text = "";
  for (let start = 0; start < bytes.length; start += SLICE) {
    text += Reflect.apply(String.fromCharCode, null, bytes.subarray(start, start + SLICE));
  }
  return text;
}

/** @type {(text: string) => Uint8Array} */
function writeLatin1(text) {
  const bytes = new Uint8Array(text.length);
  for (let place = 0; place < text.length; place += 1) bytes[place] = text.charCodeAt(place);
  return bytes;
}

/** @type {(latin1: string) => string | undefined} `undefined` if it is not UTF-8. */
function asUtf8(latin1) {
  try {
    return decodeURIComponent(escape(latin1));
  } catch {
    return undefined;
  }
}

/** @type {(bytes: Uint8Array) => string} */
function readUtf8(bytes) {
  const latin1 = readLatin1(bytes);
  return asUtf8(latin1) ?? latin1.replace(SEQUENCE, (sequence) => asUtf8(sequence) ?? "\ufffd");
}

/** @type {(text: string) => Uint8Array} Node takes both alphabets, and skips all else. */
function writeBase64(text) {
  const digits = text.replaceAll("-", "+").replaceAll("_", "/").replace(/=.*|[^\w+/]/gs, "");
  return Bytes.fromBase64(digits.length % 4 === 1 ? digits.slice(0, -1) : digits);
}

/** @typedef {{ read: (bytes: any) => string, write: (text: any) => Uint8Array }} Encoding */

/** @type {Record<string, Encoding>} */
const ENCODINGS = {
  utf8: {
    read: readUtf8,
    write: (text) => writeLatin1(unescape(encodeURIComponent(text.toWellFormed()))),
  },
  hex: {
    read: (bytes) => bytes.toHex(),
    write: (text) => Bytes.fromHex(/^(?:[\da-f]{2})*/i.exec(text)?.[0]),
  },
  base64: { read: (bytes) => bytes.toBase64(), write: writeBase64 },
  base64url: {
    read: (bytes) => bytes.toBase64({ alphabet: "base64url", omitPadding: true }),
    write: writeBase64,
  },
  latin1: { read: readLatin1, write: writeLatin1 },
  binary: { read: readLatin1, write: writeLatin1 },
  ascii: {
    read: (bytes) => readLatin1(Uint8Array.from(bytes, (byte) => byte & 127)),
    write: writeLatin1,
  },
};

/** @type {(name?: string | null) => Encoding} */
export function encoding(name) {
  const key = (name ?? "utf8").toLowerCase().replace("-", "");
  if (Object.hasOwn(ENCODINGS, key)) return ENCODINGS[key];
  const known = Object.keys(ENCODINGS).join(", ");
  throw new TypeError(`The simulator does not have the encoding '${name}'. It has ${known}.`);
}

/** @type {(bytes: Uint8Array) => number} How many bytes come before a character that is cut off. */
export function wholeUtf8Length(bytes) {
  for (let back = 1; back <= Math.min(3, bytes.length); back += 1) {
    const leadingOnes = Math.clz32(~bytes[bytes.length - back] << 24);
    if (leadingOnes !== 1) return leadingOnes > back ? bytes.length - back : bytes.length;
  }
  return bytes.length;
}
