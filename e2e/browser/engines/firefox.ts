/**
 * Drives an ordinary Firefox through Marionette, its built-in form of WebDriver. Playwright needs a patched build, and
 * Debian has no geckodriver.
 */
import { spawn } from "node:child_process";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { connect, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "@playwright/test";
import { confirmClick, type Driver, elementId, type Launch, STARTING, stop, WINDOW } from "./driver.ts";

type Send = (command: string, parameters: object) => Promise<unknown>;
type Reply = [type: 1, id: number, error: object | null, result: { value?: unknown } | null];

export const withFirefox: Launch = async (executable, use) => {
  const profile = await mkdtemp(join(tmpdir(), "lockstep-firefox-"));
  // With port 0, Firefox takes a free port and writes it to a file.
  await writeFile(join(profile, "user.js"), 'user_pref("marionette.port", 0);');
  const port = () => readFile(join(profile, "MarionetteActivePort"), "utf8").then(Number, () => 0);
  const firefox = spawn(executable, ["--headless", "--marionette", "--no-remote", "--profile", profile], {
    stdio: "ignore",
  });
  try {
    await expect.poll(port, STARTING).toBeGreaterThan(0);
    const send = await commandsTo(connect(await port(), "127.0.0.1"));
    await send("NewSession", {});
    await send("SetWindowRect", WINDOW);
    await use(driverOf(send));
  } finally {
    await stop(firefox);
    await rm(profile, { recursive: true, force: true, maxRetries: 5 });
  }
};

function driverOf(send: Send): Driver {
  const evaluate = (expression: string) => send("ExecuteScript", { script: `return ${expression}`, args: [] });
  let currentFrame: string | undefined;
  const enterFrame = async (frame: string): Promise<void> => {
    await send("SwitchToFrame", { element: elementId(await evaluate(frame)) });
    currentFrame = frame;
  };
  // Inside a frame, Marionette ignores the transform with which reveal.js scales a slide. So the page gets the click.
  const clickInFrame = async (element: string, frame: string): Promise<void> => {
    const inner = (await evaluate(`${element}.getBoundingClientRect().toJSON()`)) as DOMRect;
    const width = Number(await evaluate("innerWidth"));
    await send("SwitchToParentFrame", {});
    const outer = (await evaluate(`${frame}.getBoundingClientRect().toJSON()`)) as DOMRect;
    const scale = outer.width / width;
    const x = Math.round(outer.x + scale * (inner.x + inner.width / 2));
    const y = Math.round(outer.y + scale * (inner.y + inner.height / 2));
    const actions = [
      { type: "pointerMove", x, y },
      { type: "pointerDown", button: 0 },
      { type: "pointerUp", button: 0 },
    ];
    try {
      await send("PerformActions", { actions: [{ type: "pointer", id: "mouse", actions }] });
    } finally {
      await enterFrame(frame);
    }
  };
  return {
    async open(url) {
      currentFrame = undefined;
      await send("Navigate", { url });
    },
    reload: () => send("Refresh", {}),
    evaluate,
    async click(element) {
      const frame = currentFrame;
      if (frame === undefined) await send("ElementClick", { id: elementId(await evaluate(element)) });
      else await confirmClick(evaluate, element, () => clickInFrame(element, frame));
    },
    enterFrame,
    screenshot: async () => Buffer.from(String(await send("TakeScreenshot", { full: false })), "base64"),
  };
}

/** Replies are matched by their order, so only one command may be under way. */
async function commandsTo(socket: Socket): Promise<Send> {
  const packets = packetsOf(socket);
  // The first packet is a greeting.
  await packets.next();
  let id = 0;
  return async (command, parameters) => {
    const json = JSON.stringify([0, ++id, `WebDriver:${command}`, parameters]);
    socket.write(`${Buffer.byteLength(json)}:${json}`);
    const [, , error, result] = (await packets.next()).value;
    if (error !== null) throw new Error(JSON.stringify(error));
    return result?.value;
  };
}

/** A packet is its length in bytes, a colon, and JSON. */
async function* packetsOf(socket: Socket): AsyncGenerator<Reply, never> {
  let unread = Buffer.alloc(0);
  for await (const chunk of socket) {
    unread = Buffer.concat([unread, chunk]);
    const start = unread.indexOf(":") + 1;
    const end = start + Number(unread.toString("utf8", 0, start - 1));
    if (start === 0 || unread.length < end) continue;
    yield JSON.parse(unread.toString("utf8", start, end));
    unread = unread.subarray(end);
  }
  throw new Error("Firefox closed the connection.");
}
