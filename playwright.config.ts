/**
 * End-to-end tests: on the built site, in a real Chromium. `CHROMIUM_PATH` names it, else it is Playwright's own.
 * `npm test` builds the site and runs the tests tagged `@quick`; `npm run test:full` runs the untagged ones.
 */
import { env } from "node:process";
import { defineConfig } from "@playwright/test";

const executablePath = env["CHROMIUM_PATH"];

export default defineConfig({
  testDir: "e2e",
  testMatch: "*.spec.ts",
  // Node loads these three times as fast as Playwright compiles them.
  build: { external: ["**/app/**", "**/engine/**"] },
  outputDir: ".tmp/e2e",
  forbidOnly: env["CI"] !== undefined,
  fullyParallel: true,
  workers: 2,
  // What takes minutes belongs to `npm run test:long`.
  ...(env["E2E_LONG"] === undefined ? { grepInvert: /@long/ } : { grep: /@long/ }),
  // The retry only tells a flaky test from a broken one. Both fail the run.
  retries: 1,
  failOnFlakyTests: true,
  // Tests wait for states. These limits only end a test that is stuck, so they leave room for a busy machine.
  timeout: 180_000,
  expect: { timeout: 60_000 },
  reporter: "list",
  use: {
    baseURL: env["E2E_URL"],
    viewport: { width: 1_280, height: 800 },
    locale: "en-US",
    trace: "off", // filming a page that always moves costs much of a core; --trace on asks for it
    screenshot: "only-on-failure",
    launchOptions: {
      ...(executablePath === undefined ? {} : { executablePath }),
      args: [
        "--disable-gpu",
        "--disable-quic",
        "--no-first-run",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
        // A page lives for seconds, in which V8's top compiler and a graphics process cost more than they save.
        "--js-flags=--no-turbofan --min-semi-space-size=16",
        "--in-process-gpu",
      ],
    },
  },
  globalSetup: "./e2e/browser/site.ts",
});
