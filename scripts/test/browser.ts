/** The stages that need a built site. */
import { join } from "node:path";
import { commandsBudget, measureBudgets } from "../build/budgets.ts";
import { Builder } from "../build/builder.ts";
import { COMMANDS, DIST, writeCommands, writeSite } from "../build/dist.ts";
import { availableReleases } from "../build/released-engines.ts";
import type { Options } from "../build/targets.ts";
import { ensureTestChromium, otherEngines } from "../lib/browsers.ts";
import { ROOT } from "../lib/files.ts";
import { quickSpecs } from "./quick-specs.ts";
import { result } from "./results.ts";
import { playwright, type Runner } from "./runners.ts";

const quietBuilder = async (options?: Options) =>
  new Builder({ releases: await availableReleases(), ...options }, () => undefined);

let whole: Promise<unknown> | undefined;
const buildEverything = () =>
  (whole ??= quietBuilder().then((builder) => Promise.all([writeSite(builder), writeCommands(builder)])));

const QUICK_SITE = join(ROOT, ".tmp/quick-site");

let quick: Promise<unknown> | undefined;
/** The lessons that the journeys open. */
const QUICK_STORIES = ["pause-open-write"];
/** The viewports in which the journeys open a live page. In another one, the request for a still fails the test. */
const QUICK_WINDOWS = [
  { width: 1_280, height: 800 },
  { width: 1_366, height: 700 },
];
const QUICK_TARGETS = ["app", "stills", "replays", "engines", "lessons"];
/** The quick tier builds only what its journeys open, so its site stays out of `dist/`. */
const buildQuickSite = () =>
  (quick ??= quietBuilder({ stories: QUICK_STORIES, windows: QUICK_WINDOWS }).then((builder) =>
    Promise.all([writeSite(builder, { folder: QUICK_SITE, targets: QUICK_TARGETS }), builder.build("commands")]),
  ));

export const quickSite: Runner = async () => {
  await buildQuickSite();
  return result({ passed: 1 });
};

export const journeys: Runner = async (context) => {
  const env = { CHROMIUM_PATH: await ensureTestChromium(), E2E_SITE: QUICK_SITE };
  await buildQuickSite();
  return await playwright([...quickSpecs(), "--grep", "@quick"], env)(context);
};

/**
 * Finds or installs every browser.
 *
 * @returns the variables that name them
 */
export async function allBrowsers(): Promise<NodeJS.ProcessEnv> {
  return { CHROMIUM_PATH: await ensureTestChromium(), ...(await otherEngines()) };
}

export const endToEnd =
  (tier: "full" | "long"): Runner =>
  async (context) => {
    await buildEverything();
    const env = { ...(await allBrowsers()), E2E_LONG: tier === "long" ? "1" : undefined };
    return await playwright(["--grep-invert", "@quick"], env)(context);
  };

export const sizeBudgets: Runner = async () => {
  await buildEverything();
  const budgets = [...(await measureBudgets(DIST)), commandsBudget(COMMANDS)];
  const failed = budgets.filter(({ exceeded }) => exceeded).length;
  return { ...result({ passed: budgets.length - failed, failed }), output: budgets.map(({ line }) => line).join("\n") };
};
