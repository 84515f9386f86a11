// `node wasm-opt.mjs [--debug-names | --only-strip] FILE…` makes WebAssembly files small, each in
// its place.
//
// For the program it does what `wasm-opt --low-memory-unused -ocimfs=30 --generate-global-effects
// -Oz --flatten --rereloop -Oz -Oz` does, and for the chunks a part of that. Binaryen is itself
// WebAssembly here, and compiling it takes Node longer than optimising a chunk: so one process
// takes many files.

import { readFileSync, writeFileSync } from "node:fs";
import { parseArgs } from "node:util";
import binaryen from "binaryen";

const { values, positionals: files } = parseArgs({
  options: { "debug-names": { type: "boolean" }, "only-strip": { type: "boolean" } },
  allowPositionals: true,
});

/** What Chromium, Firefox and Safari all have. With more, it writes types that they refuse. */
const FEATURES =
  binaryen.Features.BulkMemory |
  binaryen.Features.BulkMemoryOpt |
  binaryen.Features.CallIndirectOverlong |
  binaryen.Features.Multivalue |
  binaryen.Features.MutableGlobals |
  binaryen.Features.NontrappingFPToInt |
  binaryen.Features.ReferenceTypes |
  binaryen.Features.SignExt;

/** These get every pass: the size of the first load and the speed of swarms matter most. */
const FULLY_OPTIMISED = /(_bg|_swarms)\.wasm$/;
/** The other chunks get nearly as small with these passes of `-Oz`, in a fraction of the time. */
const CHUNK_PASSES = [
  "duplicate-function-elimination", "remove-unused-module-elements", "memory-packing", "inlining",
  "dce", "remove-unused-names", "remove-unused-brs", "merge-blocks", "optimize-instructions",
  "optimize-added-constants", "simplify-locals", "vacuum", "coalesce-locals", "reorder-locals",
  "code-folding", "merge-blocks", "remove-unused-brs", "optimize-instructions", "vacuum",
  "duplicate-function-elimination", "remove-unused-module-elements",
];

binaryen.setOptimizeLevel(2);
binaryen.setShrinkLevel(2);
binaryen.setGenerateStackIR(!values["only-strip"]);
binaryen.setOptimizeStackIR(!values["only-strip"]);
// The stack ends at address 0, so that nothing else is there: addresses can be combined.
binaryen.setLowMemoryUnused(true);
// Functions that stay apart are compiled only if they run.
binaryen.setOneCallerInlineMaxSize(30);
binaryen.setDebugInfo(values["debug-names"] === true);

/** Optimises a file in its place. */
function optimise(file) {
  const module = binaryen.readBinary(readFileSync(file));
  module.setFeatures(module.getFeatures() | FEATURES);
  if (FULLY_OPTIMISED.test(file)) {
    module.runPasses(["generate-global-effects"]);
    module.optimize();
  } else {
    module.runPasses(CHUNK_PASSES);
  }
  if (file.endsWith("_bg.wasm")) {
    // Builds the control flow anew, which lets the optimiser find more.
    module.runPasses(["flatten", "rereloop"]);
    module.optimize();
    module.optimize();
  }
  // The instances of a generic function become neighbours, and so compress better.
  module.runPasses(["reorder-functions-by-name"]);
  if (!module.validate()) throw new Error(`${file} is not valid`);
  writeFileSync(file, module.emitBinary());
  module.dispose();
}

/**
 * Reads a file and writes it again, which drops its names and its unused types. The splitter gives
 * every chunk all types of the program, and they make it slow to load.
 */
function strip(file) {
  const module = binaryen.readBinary(readFileSync(file));
  module.setFeatures(module.getFeatures() | FEATURES);
  writeFileSync(file, module.emitBinary());
  module.dispose();
}

files.forEach(values["only-strip"] ? strip : optimise);
