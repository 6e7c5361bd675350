/**
 * A run from Chromium goes on in Firefox, where `FIREFOX_PATH` names one.
 *
 * Nothing drives that Firefox: while it is automated, making workers inside a worker hangs now and then, which was not
 * seen without. Instead a script that is served with the page does what a person would, and tells what it saw.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { extname, join } from "node:path";
import { env } from "node:process";
import { hashIn, leader, member, openCluster, pause, shareLink, currentLeader, write } from "./cluster.ts";
import { expect, test } from "./harness.ts";
import { SITE } from "./site.ts";

const FIREFOX = env["FIREFOX_PATH"];
/** A cold start on a busy machine takes ten seconds. */
const PATIENCE_MS = 40_000;
const TYPES: Readonly<Record<string, string>> = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css" };

interface Seen {
  /** The link that Firefox gives for the moment at which the run was opened. */
  readonly link: string;
  /** Who led then, and who after that one was crashed. */
  readonly leaders: readonly string[];
  /** Exceptions, and what the page's policy blocked. */
  readonly faults: readonly string[];
}

test("a run shared from Chromium is identical in Firefox, and continues there", async ({ page }) => {
  test.skip(FIREFOX === undefined, "FIREFOX_PATH names no Firefox");
  await openCluster(page);
  await member(page, (await currentLeader(page)).id).click();
  await expect(leader(page)).toHaveCount(1);
  await write(page, "pears");
  await pause(page);
  const link = await shareLink(page);
  const { id, term } = await currentLeader(page);

  const seen = await inFirefox(FIREFOX ?? "", new URL(link));
  expect(seen.faults).toStrictEqual([]);
  expect(hashIn(seen.link)).toBe(hashIn(link));
  const [first, second] = seen.leaders;
  expect(first).toBe(`${id}: leader, term ${term}`);
  expect(Number(/term (\d+)$/.exec(second ?? "")?.[1])).toBeGreaterThan(term);
});

/** Opens the address in a Firefox with a profile of its own, and waits for what `journey` tells. */
async function inFirefox(program: string, { search, hash }: URL): Promise<Seen> {
  const server = createServer(({ url = "/" }, response) => {
    const { pathname } = new URL(url, "http://localhost");
    const file = pathname === "/" ? "index.html" : pathname.slice(1);
    response.setHeader("content-type", TYPES[extname(file)] ?? "image/png");
    void servedAs(file).then((body) => response.end(body));
  });
  const reported = new Promise<Seen>((resolve) => {
    server.on("request", ({ url = "/" }) => {
      const seen = new URL(url, "http://localhost").searchParams.get("seen");
      if (seen !== null) resolve(JSON.parse(seen) as Seen);
    });
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/${search}${hash}`;
  const profile = await mkdtemp(join(tmpdir(), "lockstep-firefox-"));
  const args = ["--headless", "--no-remote", "--profile", profile, address];
  const firefox = spawn(program, args, { stdio: "ignore", timeout: PATIENCE_MS });
  const ended = once(firefox, "exit");
  const silent = ended.then(() => Promise.reject(new Error("Firefox ended, and had told nothing")));
  try {
    return await Promise.race([reported, silent]);
  } finally {
    firefox.kill();
    await ended;
    server.close();
    await rm(profile, { recursive: true, force: true, maxRetries: 5 });
  }
}

/** A file of the built site; the page has the journey's script put in. */
async function servedAs(file: string): Promise<string | Buffer> {
  if (file === "journey.js") return `(${journey.toString()})()`;
  const body = await readFile(join(SITE, file)).catch(() => Buffer.of());
  return file === "index.html" ? body.toString().replace("</head>", '<script src="journey.js"></script></head>') : body;
}

/** Runs in the page, and so uses nothing from outside. It tells by asking for a picture, which the page's policy allows. */
async function journey(): Promise<void> {
  const faults: string[] = [];
  addEventListener("error", (event) => faults.push(event.message));
  addEventListener("unhandledrejection", (event) => faults.push(String(event.reason)));
  addEventListener("securitypolicyviolation", (event) =>
    faults.push(`${event.violatedDirective}: ${event.blockedURI}`),
  );
  const find = async (selector: string, matches: (element: Element) => boolean): Promise<Element> => {
    for (;;) {
      const found = [...document.querySelectorAll(selector)].find(matches);
      if (found !== undefined) return found;
      // oxlint-disable-next-line no-await-in-loop
      await new Promise((resolve) => void setTimeout(resolve, 50));
    }
  };
  const click = (element: Element) => element.dispatchEvent(new MouseEvent("click", { bubbles: true }));
  const name = (element: Element) => element.getAttribute("aria-label") ?? element.textContent;
  const leads = (element: Element) => name(element).includes(": leader, term ");

  const first = await find("[role=button]", leads);
  const leaders = [name(first)];
  click(await find("button", (button) => name(button) === "Share"));
  const field = await find("dialog textarea", (area) => (area as HTMLTextAreaElement).value !== "");
  const link = (field as HTMLTextAreaElement).value;
  click(await find("dialog button", (button) => name(button) === "Close"));
  click(await find("button", (button) => name(button) === "Play"));
  click(first);
  leaders.push(name(await find("[role=button]", (element) => leads(element) && name(element) !== leaders[0])));
  new Image().src = `seen.png?seen=${encodeURIComponent(JSON.stringify({ link, leaders, faults }))}`;
}
