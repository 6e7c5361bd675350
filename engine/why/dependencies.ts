/** Finds the injected faults that an answer depends on, by replaying the run without them. */
import type { Micros } from "../base/units.ts";
import type { ChartRequest } from "../chart/chart.ts";

type Run = Pick<ChartRequest, "spec" | "commands">;
type Command = Run["commands"][number]["command"];

/** The search stops after this many replays. */
export const REPLAYS_MAX = 120;

/** Faults are named by their index in the run's commands. */
export interface Dependencies {
  /** The outcome does not occur if any one of these faults is omitted. */
  readonly needed: readonly number[];
  /** Each of these can be left out, because others take its place. They cannot all be left out. */
  readonly redundant: readonly number[];
  /** False if the search gave up, so that there may be more. */
  readonly isComplete: boolean;
}

/** Whether the outcome still occurs with these commands omitted. Null if the run is too long to replay. */
export type HappensWithout = (left: readonly number[]) => Promise<boolean | null>;

/** Commands that use or repair the system. Every other command is a fault, so a new one needs no entry. */
const HARMLESS: ReadonlySet<Command["type"]> = new Set([
  "write",
  "read",
  "console",
  "outside",
  "step-client",
  "skip",
  "fence",
  "snapshot",
  "membership",
  "transfer",
  "spawn",
  "restart",
  "resume",
  "heal",
  "mend",
  "release",
]);

function isFault(command: Command, { disk, network }: Run["spec"]["config"]): boolean {
  switch (command.type) {
    case "disk":
      return command.quality.fsyncMax > disk.fsyncMax;
    case "link":
    case "network":
      return Object.entries(command.quality).some(([field, value]) => value > network[field as keyof typeof network]);
    case "clock":
      return command.driftPpm !== 0 || command.jumpUs !== 0;
    case "settings":
      return command.settings.broken.length > 0;
    case "hold-back":
      return command.on;
    default:
      return !HARMLESS.has(command.type);
  }
}

/** The indexes of the faults that were injected up to `at`, and of those that came later. */
export function faultsOf({ spec, commands }: Run, at: Micros): { before: number[]; after: number[] } {
  const faults = [...commands.entries()].filter(([, { command }]) => isFault(command, spec.config));
  const indexes = (isBefore: boolean): number[] =>
    faults.filter(([, fault]) => fault.at <= at === isBefore).map(([index]) => index);
  return { before: indexes(true), after: indexes(false) };
}

/**
 * Leaving out one fault at a time misses faults that cover for each other, such as three crashes where any two lose the
 * quorum. So the search also looks for minimal sufficient sets of faults, until a set contains no new fault.
 */
export async function dependenciesOf(faults: readonly number[], happensWithout: HappensWithout): Promise<Dependencies> {
  const known = new Map<string, boolean | null>([["", true]]);
  let isComplete = true;
  const replay: HappensWithout = async (left) => {
    const key = left.toSorted((a, b) => a - b).join();
    if (!known.has(key) && known.size <= REPLAYS_MAX && isComplete) known.set(key, await happensWithout(left));
    const happens = known.get(key) ?? null;
    isComplete &&= happens !== null;
    return happens;
  };
  const needed: number[] = [];
  for (const fault of faults) if ((await replay([fault])) === false) needed.push(fault);
  const others = faults.filter((fault) => !needed.includes(fault));
  const redundant = new Set<number>();
  for (let size = -1; size < redundant.size && (await replay(others)) === false;) {
    size = redundant.size;
    // Try to omit the faults already found first, so that the remaining set contains new ones if possible.
    const order = [...redundant, ...others.filter((fault) => !redundant.has(fault))];
    for (const fault of await smallestSet(order, replay)) redundant.add(fault);
  }
  return { needed, redundant: others.filter((fault) => redundant.has(fault)), isComplete };
}

/** Leaves out one fault after another, and returns those that had to stay. */
async function smallestSet(faults: readonly number[], replay: HappensWithout): Promise<number[]> {
  const [left, kept]: [number[], number[]] = [[], []];
  for (const fault of faults) {
    const happens = await replay([...left, fault]);
    if (happens === null) break;
    (happens ? left : kept).push(fault);
  }
  return kept;
}
