// `trunk serve` gives a working page, and reloads it. `cargo xtask nightly trunk` runs this.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { launch } from "../harness.mjs";
import { PageUser } from "../page-object.mjs";
import { change, freePort, start, useEveryPart, waitForProbe } from "./server.mjs";

let browser;
let trunk;
let site;

before(async () => {
  const port = await freePort();
  site = `http://127.0.0.1:${port}/`;
  const args = ["serve", "--address=127.0.0.1", `--port=${port}`, "--skip-version-check"];
  trunk = await start("trunk", [...args, "--disable-address-lookup=true"], "server listening");
  browser = await launch();
});
after(() => {
  trunk?.stop();
  return browser?.close();
});

function open(t, fragment) {
  // Trunk also serves when its build has failed.
  assert.doesNotMatch(trunk.output(), /\bERROR\b/);
  return PageUser.open(t, browser, site, { story: true, fragment });
}

test("Trunk's page has protocols, dialogs, concepts and the editor", async (t) => {
  await useEveryPart(await open(t, ""));
});

test("Trunk reloads the page at its address when a file changes", async (t) => {
  const user = await open(t, "p=paxos");
  change(t, "web/styles/main.css", (rules) => `${rules}body { --probe: changed; }\n`);
  await waitForProbe(user.page, "changed");
  await user.heading(/Paxos/).waitFor();
});
