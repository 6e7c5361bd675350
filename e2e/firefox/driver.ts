/**
 * Runs steps in Firefox without WebDriver, under which a worker that starts other workers sometimes hangs. Instead, the
 * site is served with an extra script, which performs the steps and reports back.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { filesIn, respond } from "../../bin/server.mjs";
import { SITE } from "../site.ts";
import { performSteps, type Report, type Step } from "./steps.ts";

const STEP_TIMEOUT_MS = 30_000;
const TIMEOUT_MS = 150_000;

/** @param path the first page's path, query and fragment */
export async function runInFirefox(executable: string, path: string, steps: readonly Step[]): Promise<Report> {
  const files = filesIn(SITE);
  const html = String(files.get("/index.html")).replace("</head>", '<script src="/steps.js"></script></head>');
  files.set("/index.html", Buffer.from(html));
  files.set("/steps.js", Buffer.from(`(${performSteps.toString()})(${JSON.stringify(steps)}, ${STEP_TIMEOUT_MS})`));
  return await reportFromFirefox<Report>(executable, files, (origin) => origin + path);
}

/**
 * Serves the files, and opens a page that sends its report as the JSON parameter `report` of any request.
 *
 * @param urlOf receives the server's origin
 */
export async function reportFromFirefox<Result>(
  executable: string,
  files: ReadonlyMap<string, Buffer>,
  urlOf: (origin: string) => string,
): Promise<Result> {
  const server = createServer(({ url = "/" }, response) => respond((file) => files.get(file), url, response));
  const reported = new Promise<Result>((resolve) => {
    server.on("request", ({ url = "/" }) => {
      const report = new URL(url, "http://localhost").searchParams.get("report");
      if (report !== null) resolve(JSON.parse(report) as Result);
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = urlOf(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  const profile = await mkdtemp(join(tmpdir(), "lockstep-firefox-"));
  const args = ["--headless", "--no-remote", "--profile", profile, url];
  const firefox = spawn(executable, args, { stdio: "ignore", timeout: TIMEOUT_MS });
  const exited = once(firefox, "exit");
  try {
    return await Promise.race([reported, exited.then(() => Promise.reject(new Error("Firefox sent no report")))]);
  } finally {
    firefox.kill();
    await exited;
    server.close();
    await rm(profile, { recursive: true, force: true, maxRetries: 5 });
  }
}
