/** Finds or installs the browsers that tests, benchmarks and video export use. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { UserError } from "../../bin/errors.mjs";
import { aptInstall, optionalProgram } from "./apt.ts";
import { causeIn, log } from "./log.ts";
import { run, runPackage, TOOLS, which } from "./process.ts";

const CHINESE_FONT = "fonts-noto-cjk";

/** @returns the path of a working Chromium */
export async function ensureChromium(): Promise<string> {
  const installed =
    (await findChromium()) ?? ((await aptInstall("chromium", CHINESE_FONT)) ? await findChromium() : null);
  if (installed !== null) return installed;
  log("Downloading Playwright's Chromium into your user cache …");
  const { code, output } = await runPackage(TOOLS.playwright, ["install", "--no-shell", "chromium"], {
    output: "keep",
  });
  const downloaded = await findChromium();
  if (downloaded !== null) return downloaded;
  const problem = code === 0 ? "was downloaded but does not start" : `could not be downloaded (${causeIn(output)})`;
  throw new UserError(`Chromium ${problem}. Install Chrome, Chromium or Edge, or set CHROMIUM_PATH to its executable.`);
}

/** Debian's headless shell runs the same engine without a browser window for each test, which halves the CPU time. */
export async function ensureTestChromium() {
  if (process.env["CHROMIUM_PATH"]) return await ensureChromium();
  const shell = await optionalProgram("chromium-headless-shell", "chromium-headless-shell", CHINESE_FONT);
  return shell ?? (await ensureChromium());
}

/** @returns the variables by which the tests find Firefox and WebKit, if they are here */
export async function otherEngines(): Promise<NodeJS.ProcessEnv> {
  // A sandboxed `firefox`, such as the snap, cannot read the test's profile.
  const firefox = process.env["FIREFOX_PATH"] ?? (await optionalProgram("firefox-esr", "firefox-esr"));
  const webKit = process.env["WEBKIT_DRIVER_PATH"] ?? (await optionalProgram("WebKitWebDriver", "webkit2gtk-driver"));
  const hasDisplay = webKit !== null && (await optionalProgram("Xvfb", "xvfb")) !== null;
  return { FIREFOX_PATH: firefox ?? undefined, WEBKIT_DRIVER_PATH: hasDisplay ? webKit : undefined };
}

export async function findChromium(): Promise<string | null> {
  const named = process.env["CHROMIUM_PATH"];
  if (named) {
    if (await starts(named)) return named;
    throw new UserError(`CHROMIUM_PATH is ${named}, which does not start. Correct it or unset it.`);
  }
  const candidates = [
    ...["chromium", "google-chrome", "google-chrome-stable", "chromium-browser", "microsoft-edge"].map(which),
    ...["Google Chrome", "Chromium", "Microsoft Edge"].map((app) => `/Applications/${app}.app/Contents/MacOS/${app}`),
    ...["Google/Chrome/Application/chrome.exe", "Microsoft/Edge/Application/msedge.exe"].flatMap((path) =>
      ["PROGRAMFILES", "PROGRAMFILES(X86)", "LOCALAPPDATA"].map((name) => join(process.env[name] ?? "/", path)),
    ),
  ];
  for (const path of candidates) if (path !== null && (await starts(path))) return path;
  const cached = (await import("@playwright/test")).chromium.executablePath();
  return (await starts(cached)) ? cached : null;
}

/** On some systems the executable is a stub that only explains how to install the browser. */
async function starts(path: string) {
  // On Windows, --version opens a window.
  if (process.platform === "win32") return existsSync(path);
  const { code, output } = await run(path, ["--version"], { output: "keep" });
  return code === 0 && /chrom|edge/i.test(output);
}
