// `cargo install --git`, as docs/install.md has it, from the last commit of this checkout.

import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { ROOT, blocks } from "../manual-pages.mjs";
import { assertSiteWorks, emptyFolder, run, serving, tryCommands } from "./installed.mjs";

const { FAULTLINE_INSTALL_SITE: site = "", FAULTLINE_INSTALL_TARGET: target } = process.env;
const how = site ? "takes the ready site" : "builds the page";

test(`cargo install ${how}, and its program serves it`, async (t) => {
  const folder = emptyFolder(t);
  const lines = blocks("docs/install.md", "text").join("").split("\n");
  const [cargo, ...args] = lines.find((line) => line.includes("--git URL")).split(" ");
  args[args.indexOf("URL")] = pathToFileURL(ROOT).href;
  // Optimising the program again would take minutes, and show nothing that its archive does not.
  args.push("--debug", "--root", folder, ...(target ? ["--target-dir", target] : []));
  const quick = { CARGO_PROFILE_DEV_DEBUG: "false", CARGO_INCREMENTAL: "0" };
  run(folder, cargo, args, { ...quick, FAULTLINE_SITE: site });
  const program = join(folder, "bin/faultline");
  assert.match(run(folder, program, ["open", "echo", "-o", "-"]), /"fragment":"p=echo&/);
  tryCommands(folder, program);
  await assertSiteWorks(t, await serving(t, folder, program, ["serve", "--port", "0"]));
});
