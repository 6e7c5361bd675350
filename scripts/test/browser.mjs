/** The stages that need a built site. */
import { join } from "node:path";
import { commandsBudget, measureBudgets } from "../build/budgets.mjs";
import { Builder } from "../build/builder.mjs";
import { COMMANDS, DIST, writeCommands, writeSite } from "../build/dist.mjs";
import { availableReleases } from "../build/released-engines.mjs";
import { ensureTestChromium, otherEngines } from "../lib/browsers.mjs";
import { ROOT } from "../lib/files.mjs";
import { quickSpecs } from "./quick-specs.mjs";
import { result } from "./results.mjs";
import { playwright } from "./runners.mjs";

/** @typedef {import("./runners.mjs").Runner} Runner */

/** @param {import("../build/targets.mjs").Options} [options] */
const quietBuilder = async (options) =>
  new Builder({ releases: await availableReleases(), ...options }, () => undefined);

/** @type {Promise<unknown> | undefined} */
let whole;
const buildEverything = () =>
  (whole ??= quietBuilder().then((builder) => Promise.all([writeSite(builder), writeCommands(builder)])));

const QUICK_SITE = join(ROOT, ".tmp/quick-site");

/** @type {Promise<unknown> | undefined} */
let quick;
/** The stories whose posters the journeys open. */
const QUICK_STORIES = ["figure-8", "pause-open-write"];
/** The viewports in which the journeys open a live page. In another one, the request for a still fails the test. */
const QUICK_WINDOWS = [
  { width: 1_280, height: 800 },
  { width: 1_366, height: 700 },
];
const QUICK_TARGETS = ["app", "stills", "replays", "engines", "lessons", "sdk", "player"];
/** The quick tier builds only what its journeys open, so its site stays out of `dist/`. */
const buildQuickSite = () =>
  (quick ??= quietBuilder({ stories: QUICK_STORIES, windows: QUICK_WINDOWS }).then((builder) =>
    Promise.all([writeSite(builder, { folder: QUICK_SITE, targets: QUICK_TARGETS }), builder.build("commands")]),
  ));

/** @type {Runner} */
export const quickSite = async () => {
  await buildQuickSite();
  return result({ passed: 1 });
};

/** @type {Runner} */
export const journeys = async (context) => {
  const env = { CHROMIUM_PATH: await ensureTestChromium(), E2E_SITE: QUICK_SITE };
  await buildQuickSite();
  return await playwright([...quickSpecs(), "--grep", "@quick"], env)(context);
};

/**
 * Finds or installs every browser.
 *
 * @returns {Promise<NodeJS.ProcessEnv>} the variables that name them
 */
export async function allBrowsers() {
  return { CHROMIUM_PATH: await ensureTestChromium(), ...(await otherEngines()) };
}

/** @type {(tier: "full" | "long") => Runner} */
export const endToEnd = (tier) => async (context) => {
  await buildEverything();
  const env = { ...(await allBrowsers()), E2E_LONG: tier === "long" ? "1" : undefined };
  return await playwright(["--grep-invert", "@quick"], env)(context);
};

/** @type {Runner} */
export const sizeBudgets = async () => {
  await buildEverything();
  const budgets = [...(await measureBudgets(DIST)), commandsBudget(COMMANDS)];
  const failed = budgets.filter(({ exceeded }) => exceeded).length;
  return { ...result({ passed: budgets.length - failed, failed }), output: budgets.map(({ line }) => line).join("\n") };
};
