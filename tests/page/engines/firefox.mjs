// Firefox as Mozilla and Debian build it, driven through WebDriver BiDi, which needs no driver.
// Playwright asks for commands that an extended support release does not have yet.

import { on, once } from "node:events";
import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { homedir, tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { START_MS, startProgram, temporaryFolder } from "./programs.mjs";

/** Firefox switches off updates and telemetry by itself when it is driven; these do the rest. */
function preferences(proxy) {
  const [host, port] = proxy.split(":");
  return {
    // As users have it. Otherwise pages would open from disk that open for no user.
    "security.fileuri.strict_origin_policy": true,
    "network.proxy.type": 1,
    "network.proxy.http": host,
    "network.proxy.http_port": Number(port),
    "network.proxy.ssl": host,
    "network.proxy.ssl_port": Number(port),
    "network.proxy.failover_direct": false,
    "network.proxy.allow_bypass": false,
    "network.captive-portal-service.enabled": false,
    "network.connectivity-service.enabled": false,
    "network.dns.disablePrefetch": true,
    "network.trr.mode": 5,
    "services.settings.server": "data:,#remote-settings-dummy/v1",
    "datareporting.policy.dataSubmissionEnabled": false,
    "datareporting.healthreport.uploadEnabled": false,
    "datareporting.usage.uploadEnabled": false,
    "app.normandy.enabled": false,
    "dom.push.connection.enabled": false,
    "media.gmp-manager.updateEnabled": false,
    "browser.region.network.url": "",
    "browser.newtabpage.enabled": false,
    "browser.newtab.preload": false,
    "browser.startup.page": 0,
  };
}

/** Starts the program, and returns the address at which it listens. */
async function start(cleanUps, proxy) {
  // Ubuntu's Firefox is a snap, which has a temporary folder of its own, but can see the home.
  const isSnap = existsSync("/snap/bin/firefox");
  const profile = await temporaryFolder(cleanUps, isSnap ? homedir() : tmpdir());
  const lines = Object.entries(preferences(proxy))
    .map(([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`);
  await writeFile(join(profile, "user.js"), lines.join(""));
  const args = ["--headless", "--no-remote", "--profile", profile, "--remote-debugging-port=0"];
  // Without this variable a release ignores `services.settings.server`.
  const env = { ...process.env, HOME: profile, MOZ_REMOTE_SETTINGS_DEVTOOLS: "1" };
  const firefox = await startProgram(cleanUps, process.env.FIREFOX || "firefox-esr", args,
    { env, stdio: ["ignore", "ignore", "pipe"] });
  const signal = AbortSignal.timeout(START_MS);
  for await (const [line] of on(createInterface(firefox.stderr), "line", { signal })) {
    const address = /WebDriver BiDi listening on (ws:\S+)/.exec(line)?.[1];
    if (address) return address;
  }
}

/** Returns a function that sends a command and waits for its result. */
async function connect(cleanUps, address, onEvent) {
  const socket = new WebSocket(`${address}/session`);
  await once(socket, "open");
  cleanUps.push(() => socket.close());
  const waiting = [];
  socket.addEventListener("message", ({ data }) => {
    const message = JSON.parse(data);
    if (message.type === "event") onEvent(message.params);
    else waiting[message.id](message);
  });
  socket.addEventListener("close", () => {
    for (const answer of waiting) answer({ error: "Firefox has ended" });
  });
  return async (method, params) => {
    const { result, error, message } = await new Promise((resolve) => {
      socket.send(JSON.stringify({ id: waiting.push(resolve) - 1, method, params }));
    });
    if (error) throw new Error(`${method}: ${error} ${message}`);
    return result;
  };
}

/** Starts Firefox, and returns what `Tab` needs of a browser. Only loopback bypasses the proxy. */
export async function launchFirefox(cleanUps, { proxy, errors, size }) {
  const send = await connect(cleanUps, await start(cleanUps, proxy), ({ level, text }) => {
    // Leaving a page cancels its requests, and Firefox may report one after the next page has
    // loaded. A file that a page really misses makes that page say so.
    const isCancelled = text?.includes("A ServiceWorker intercepted the request");
    if (["error", "warn"].includes(level) && !isCancelled) errors.push(text);
  });
  await send("session.new", { capabilities: {} });
  await send("session.subscribe", { events: ["log.entryAdded"] });
  const { context: page } = await send("browsingContext.create", { type: "tab" });
  await send("browsingContext.setViewport", { context: page, viewport: size });
  let context = page;
  const run = async (expression) => {
    const { result, exceptionDetails } =
      await send("script.evaluate", { expression, target: { context }, awaitPromise: true });
    if (exceptionDetails) throw new Error(exceptionDetails.text);
    return result;
  };
  const call = (work, argument) => `(${work})(${JSON.stringify(argument)})`;
  return {
    evaluate: async (work, argument) =>
      JSON.parse((await run(`JSON.stringify(${call(work, argument)} ?? null)`)).value),
    goto: (url) => {
      context = page;
      return send("browsingContext.navigate", { context, url, wait: "complete" });
    },
    enterFrame: async (index) => {
      const { contexts } = await send("browsingContext.getTree", { root: page });
      context = index === null ? page : contexts[0].children[index].context;
    },
    click: async (find, argument) => {
      await run(`${call(find, argument)}.scrollIntoView({ block: "nearest" })`);
      const { sharedId } = await run(call(find, argument));
      const actions = [
        { type: "pointerMove", x: 0, y: 0, origin: { type: "element", element: { sharedId } } },
        { type: "pointerDown", button: 0 }, { type: "pointerUp", button: 0 },
      ];
      const mouse = { type: "pointer", id: "mouse", actions };
      await send("input.performActions", { context, actions: [mouse] });
    },
    screenshot: async () => Buffer.from(
      (await send("browsingContext.captureScreenshot", { context: page })).data, "base64"),
  };
}
