/** `trial` of `lockstep/driver`. Its published types document it. */
import type * as Published from "../../../../bin/driver.mjs";
import type * as Lab from "../../../../bin/lab.mjs";
import { bound, modules, state } from "../kernel.ts";

type Call = (me: string) => Promise<unknown>;

const lab = modules.get("lockstep/lab") as typeof Lab;

/** A module may queue the calls of its process, so one call waits only this long for the other. */
const PATIENCE_MS = 3_000;

/** Starts the second call. It is set only until the first call's work begins. */
let startSecond: (() => void) | undefined;
/** Ends the first call's wait for the second, in the trial `slow-call`. */
let onSecondAtWork: () => void = () => undefined;
let firstCall: Promise<unknown> | undefined;
let hasThrown = false;

/** Prepares a second call. That call may be refused, also with an exception. */
async function callTwice(call: Call): Promise<void> {
  const { me, trial } = state.start;
  let second: Promise<unknown> | undefined;
  // Without `bound`, the second call would count as nested in the first one's section.
  startSecond = bound(() => void (second = call(`${me}2`).catch(() => undefined)));
  // A call that has lost its lock may say so with an exception.
  firstCall = trial === "slow-call" ? call(me).catch(() => undefined) : call(me);
  await firstCall;
  await second;
}

function startSecondOnce(): void {
  const start = startSecond;
  const returnToSection = bound(() => undefined);
  startSecond = undefined;
  start?.();
  returnToSection();
}

/**
 * The search pauses the process in the first call's work, until the key has expired. The second call then takes the
 * lock, and is still at work when the first one releases.
 */
async function workInTurns(): Promise<void> {
  if (startSecond === undefined) {
    onSecondAtWork();
    await Promise.race([firstCall, lab.sleep(PATIENCE_MS)]);
    return await lab.sleep(state.start.work);
  }
  await lab.work();
  const secondAtWork = new Promise<void>((resolve) => (onSecondAtWork = resolve));
  startSecondOnce();
  await Promise.race([secondAtWork, lab.sleep(PATIENCE_MS)]);
}

const trial: typeof Published.trial = {
  async calls(call, most = 2) {
    const hasTwoCalls = state.start.trial === "two-calls" || state.start.trial === "slow-call";
    if (hasTwoCalls && most > 1) return await callTwice(call);
    try {
      await call(state.start.me);
    } catch (error) {
      // A server outlives a request that fails, and its connections stay open.
      if (!hasThrown) throw error;
    }
  },
  async work() {
    if (state.start.trial === "slow-call") return await workInTurns();
    const working = lab.work();
    startSecondOnce();
    await working;
    if (state.start.trial !== "work-throws" || hasThrown) return;
    hasThrown = true;
    throw new Error("The work failed.");
  },
};

Object.assign(modules.get("lockstep/driver") as object, { trial });
