// `node wasm-opt.mjs [--debug-names] FILE…` makes WebAssembly files small, each in its place.
//
// It does what `wasm-opt --low-memory-unused --generate-global-effects -Oz` does. Binaryen is
// itself WebAssembly here, and compiling it takes Node longer than optimising a chunk: so one
// process takes many files.

import { readFileSync, writeFileSync } from "node:fs";
import { parseArgs } from "node:util";
import binaryen from "binaryen";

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
binaryen.setDebugInfo(values["debug-names"] === true);

for (const file of files) {
  const module = binaryen.readBinary(readFileSync(file));
  module.setFeatures(module.getFeatures() | FEATURES);
  module.runPasses(["generate-global-effects"]);
  module.optimize();
  if (!module.validate()) throw new Error(`${file} is not valid`);
  writeFileSync(file, module.emitBinary());
  module.dispose();
}
