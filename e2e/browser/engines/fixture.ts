/** Runs a test in Chromium, Firefox and WebKit. An engine that is not installed is skipped. */
import { writeFileSync } from "node:fs";
import { respond } from "../../../bin/server.mjs";
import { REAL_TIME } from "../clock.ts";
import { built, listen } from "../embed/host.ts";
import { expect, test as base } from "../installed.ts";
import { type Driver, playwrightDriver, WINDOW } from "./driver.ts";
import { withFirefox } from "./firefox.ts";
import { Visitor } from "./visitor.ts";
import { withWebKit } from "./webkit.ts";

export const ENGINES = ["Chromium", "Firefox", "WebKit"] as const;

const INSTALLED = {
  Firefox: { launch: withFirefox, variable: "FIREFOX_PATH" },
  WebKit: { launch: withWebKit, variable: "WEBKIT_DRIVER_PATH" },
};

/** WebDriver reports no errors of a page, so the page sends them itself. Its policy allows only images to do that. */
function reportErrors(): void {
  const report = (text: string) => (new Image().src = `/icon.svg?error=${encodeURIComponent(text)}`);
  addEventListener("error", ({ message }) => report(message));
  addEventListener("unhandledrejection", ({ reason }) => report(String(reason)));
  addEventListener("securitypolicyviolation", (event) => report(`${event.violatedDirective}: ${event.blockedURI}`));
}

function watchedFile(path: string): Buffer | string | undefined {
  if (path === "/report-errors.js") return `(${String(reportErrors)})()`;
  if (path !== "/index.html") return built(path);
  return String(built(path)).replace("</head>", '<script src="/report-errors.js"></script></head>');
}

interface Fixtures {
  readonly engine: (typeof ENGINES)[number];
  readonly driver: Driver;
  readonly visitor: Visitor;
}

export const test = base.extend<Fixtures>({
  engine: ["Chromium", { option: true }],
  viewport: WINDOW,
  frameClock: REAL_TIME,
  async driver({ engine, context }, use, info) {
    info.slow();
    // Some tests provoke console errors, which the usual page would count as faults.
    if (engine === "Chromium") return await use(playwrightDriver(await context.newPage()));
    const { launch, variable } = INSTALLED[engine];
    const executable = process.env[variable] ?? "";
    info.skip(executable === "", `${variable} is not set`);
    await launch(executable, use);
  },
  async visitor({ driver }, use, info) {
    const errors: string[] = [];
    const site = await listen(({ url = "/" }, response) => {
      errors.push(...new URL(url, "http://localhost").searchParams.getAll("error"));
      respond(watchedFile, url, response);
    });
    await use(new Visitor(driver, site));
    if (info.status !== info.expectedStatus) writeFileSync(info.outputPath("engine.png"), await driver.screenshot());
    expect(errors).toEqual([]);
  },
});
