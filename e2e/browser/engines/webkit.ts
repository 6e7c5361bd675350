/** Drives WebKitGTK through its WebDriver server. It has no headless mode, so it gets a virtual display. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { expect } from "@playwright/test";
import { confirmClick, elementId, type Launch, STARTING, stop, WINDOW } from "./driver.ts";

export const withWebKit: Launch = async (executable, use) => {
  const screen = `${WINDOW.width}x${WINDOW.height}x24`;
  const xvfb = spawn("Xvfb", ["-displayfd", "1", "-screen", "0", screen], { stdio: ["ignore", "pipe", "ignore"] });
  const [display] = await once(xvfb.stdout, "data");
  const port = await freePort();
  const env = { ...process.env, DISPLAY: `:${String(display).trim()}` };
  const server = spawn(executable, ["--host=127.0.0.1", `--port=${port}`], { stdio: "ignore", env });
  try {
    await withSession(`http://127.0.0.1:${port}`, use);
  } finally {
    await stop(server);
    await stop(xvfb);
  }
};

const withSession: Launch = async (server, use) => {
  await expect(() => request("GET", `${server}/status`)).toPass(STARTING);
  const { sessionId } = (await request("POST", `${server}/session`, { capabilities: {} })) as { sessionId: string };
  const session = `${server}/session/${sessionId}`;
  const post = (command: string, body: object) => request("POST", `${session}/${command}`, body);
  const evaluate = (expression: string) => post("execute/sync", { script: `return ${expression}`, args: [] });
  const click = async (element: string) => await post(`element/${elementId(await evaluate(element))}/click`, {});
  let isInFrame = false;
  try {
    await post("window/rect", WINDOW);
    await use({
      async open(url) {
        isInFrame = false;
        await post("url", { url });
      },
      reload: () => post("refresh", {}),
      evaluate,
      click: (element) => (isInFrame ? confirmClick(evaluate, element, () => click(element)) : click(element)),
      async enterFrame(element) {
        await post("frame", { id: await evaluate(element) });
        isInFrame = true;
      },
      screenshot: async () => Buffer.from(String(await request("GET", `${session}/screenshot`)), "base64"),
    });
  } finally {
    await request("DELETE", session);
  }
};

async function request(method: string, url: string, body?: object): Promise<unknown> {
  const response = await fetch(url, {
    method,
    signal: AbortSignal.timeout(30_000),
    ...(body && { body: JSON.stringify(body) }),
  });
  const { value } = (await response.json()) as { value: unknown };
  if (!response.ok) throw new Error(JSON.stringify(value));
  return value;
}

async function freePort(): Promise<number> {
  const server = createServer();
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}
