// `node wasm-opt.mjs [--debug-names] FILE…` makes WebAssembly files small, each in its place.
//
// It does what `wasm-opt --low-memory-unused -ocimfs=30 --generate-global-effects -Oz` does, and
// orders the functions unless they keep their names. Binaryen is itself WebAssembly here, and
// compiling it takes Node longer than optimising a chunk: so one process takes many files.

import { readFileSync, writeFileSync } from "node:fs";
import { parseArgs } from "node:util";
import binaryen from "binaryen";
import { withNamesInOrder } from "./function-order.mjs";

const { values, positionals: files } = parseArgs({
  options: { "debug-names": { type: "boolean" } },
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

binaryen.setOptimizeLevel(2);
binaryen.setShrinkLevel(2);
binaryen.setGenerateStackIR(true);
binaryen.setOptimizeStackIR(true);
// The stack ends at address 0, so that nothing else is there: addresses can be combined.
binaryen.setLowMemoryUnused(true);
// Functions that stay apart can be put beside similar ones, and are compiled only if they run.
binaryen.setOneCallerInlineMaxSize(30);
binaryen.setDebugInfo(values["debug-names"] === true);

/** The bytes of a module after a change. */
function changed(file, bytes, change) {
  const module = binaryen.readBinary(bytes);
  module.setFeatures(module.getFeatures() | FEATURES);
  change(module);
  if (!module.validate()) throw new Error(`${file} is not valid`);
  const result = module.emitBinary();
  module.dispose();
  return result;
}

for (const file of files) {
  const optimised = changed(file, readFileSync(file), (module) => {
    module.runPasses(["generate-global-effects"]);
    module.optimize();
  });
  const order = (module) => module.runPasses(["reorder-functions-by-name"]);
  const keepsOrder = values["debug-names"];
  writeFileSync(file, keepsOrder ? optimised : changed(file, withNamesInOrder(optimised), order));
}
