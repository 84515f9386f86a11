// Loads the chunks of the program: its protocols, the dialogs, and the page of swarms.
// `cargo xtask build` joins this with the script of the program, and fills in the names.

/** All files, and for each chunk the places of its files among them. */
const FILES = [], CHUNK_FILES = {};

/** What is there, or on its way: a promise for each file. */
const loadedFiles = new Map();
/** The bytes of the files that were fetched before the program asked for them. */
const earlyFiles = new Map();

/** Adds a file to the program: it fills its part of the memory and of the function table. */
async function addFile(name) {
  const file = await earlyFiles.get(name) ?? await globalThis.faultlineLoader.read(name);
  earlyFiles.delete(name);
  // The program runs by now, and wasm-bindgen keeps its exports in `wasm`.
  await WebAssembly.instantiate(file, { __wasm_split: wasm });
}

/** Loads a file unless it was loaded. A failure is forgotten, so that it can be tried again. */
function loadFile(name) {
  if (!loadedFiles.has(name)) {
    const loading = addFile(name);
    loading.catch(() => loadedFiles.delete(name));
    loadedFiles.set(name, loading);
  }
  return loadedFiles.get(name);
}

/** Loads a chunk, and calls a function of the program with its data and whether that worked. */
async function loadChunk(files, callback, data) {
  const loading = files.map((place) => loadFile(FILES[place]));
  const isLoaded = await Promise.all(loading).then(() => true, () => false);
  wasm.__indirect_function_table.get(callback)(data, isLoaded);
}

/** The functions that the program imports, one for each chunk. */
const chunkLoaders = Object.fromEntries(Object.entries(CHUNK_FILES).map(([name, files]) =>
  [`__wasm_split_load_${name}`, (callback, data) => void loadChunk(files, callback, data)]));

/**
 * The id of the protocol that the link names, read as `crates/script` reads a first line.
 * Each of `protocols` is a list of names without hyphens, which begins with the id.
 */
function linkedProtocol(protocols) {
  const link = new URLSearchParams(location.hash.slice(1));
  const text = (link.get("script") ?? link.get("p") ?? "").toLowerCase();
  const lines = text.split(text.includes("\n") ? "\n" : ";");
  const words = lines.find((line) => /^\s*(?!title\b)\w/.test(line))?.match(/[a-z\d]+/g) ?? [];
  if (words[0] === "from") words.shift();
  for (let count = 6; count > 0; count--) {
    const names = protocols.find((names) => names.includes(words.slice(0, count).join("")));
    if (names) return names[0];
  }
  return undefined;
}

/**
 * A figure needs several chunks before it can be used, and the program would ask for one after the
 * other. So their files are fetched together with the program. Only a hosted page has the element
 * that names the protocols, beginning with that of the first load.
 */
function fetchForFigure() {
  const names = document.querySelector('meta[name="page-protocols"]')?.content;
  if (!names) return;
  if (!/\bfigure=(1|true|yes)/.test(location.search)) return;
  const protocols = names.split(",").map((list) => list.split(" "));
  const [[first], protocol] = [protocols[0], linkedProtocol(protocols)];
  const chunks = [
    "figure_view",
    self !== top && "host_messages",
    location.hash.startsWith("#script=") && "player",
    location.hash.startsWith("#s1=") && "link_reader",
    ...(location.hash.startsWith("#tour=") ? ["tour", "glossary"] : []),
    ...(/view(\+|%20)sequence/.test(location.hash) ? ["sequence_diagram", protocol] : []),
    protocol !== first && protocol,
  ];
  const needed = Object.entries(CHUNK_FILES).filter(([chunk]) => chunks.includes(chunk));
  for (const place of new Set(needed.flatMap(([, files]) => files))) {
    earlyFiles.set(FILES[place], globalThis.faultlineLoader.read(FILES[place]).catch(() => {}));
  }
}
fetchForFigure();
