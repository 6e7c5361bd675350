/**
 * The `redisson` conformance suite: simulates a recording's clients and faults. Each client must send the same commands
 * and observe the same events, at about the same times.
 */
import { MS } from "../../../engine/base/units.ts";
import type { LabConfig } from "../../../engine/labs/config.ts";
import { redissonLab } from "../../../engine/labs/locks/redisson/labs.ts";
import { SENTINEL } from "../../../engine/labs/locks/redisson/library/driver.ts";
import { at as doneAt } from "../../../engine/labs/cases/parts.ts";
import { runLabCase } from "../../../engine/verify/lab-case.ts";
import type { AnyEvent } from "../../../engine/bus/events.ts";
import { clientOf } from "../../../engine/systems/contract/oracle.ts";
import type { Suite } from "../suite.ts";
import { linesOf } from "../trace-lines.ts";
import { normaliseCommand, type RedissonRecording, type RedissonObservation } from "./recording.ts";

/** Redisson's timer ticks every 100 ms, its delays are random, and the recording machine may have been busy. */
const SLACK_MS = 900;
/** Within this interval, the number of repeated attempts depends on the server's latency. */
const BURST_MS = 400;

export const redissonSuite: Suite = {
  isCase: (path) => path.endsWith(".jsonl"),
  run: (_, text) => Promise.resolve(differenceIn(linesOf(text) as unknown as RedissonRecording)),
};

export function differenceIn(recording: RedissonRecording): string | null {
  return difference(
    recording.filter((line) => line.op === "seen"),
    simulate(recording),
    SLACK_MS,
  );
}

/** Different commands use different connections, so only their timestamps order them. */
export function difference(
  real: readonly RedissonObservation[],
  simulated: readonly RedissonObservation[],
  slack: number,
): string | null {
  const laneOf = ({ by, what }: RedissonObservation): string => `${by} ${what.split(" ")[0]}`;
  const formatLane = (lane: readonly RedissonObservation[]): string =>
    lane.map(({ at, what }) => `\n    ${at} ${what}`).join("");
  for (const lane of new Set([...real, ...simulated].map(laneOf))) {
    const [expected = [], got = []] = [real, simulated].map((all) =>
      withoutBursts(all.filter((one) => laneOf(one) === lane)),
    );
    const isSame = expected.every(({ at, what }, i) => got[i]?.what === what && Math.abs(got[i].at - at) <= slack);
    if (!isSame || expected.length !== got.length)
      return `${lane}\n  expected${formatLane(expected)}\n  got${formatLane(got)}`;
  }
  return null;
}

/** Drops rapid repeats, but keeps the first two attempts and every unlock, which are deterministic. */
function withoutBursts(lane: readonly RedissonObservation[]): readonly RedissonObservation[] {
  return lane.filter(
    ({ at, what }, i) =>
      i < 2 || what.includes("latch") || lane[i - 1]?.what !== what || at - (lane[i - 1]?.at ?? 0) > BURST_MS,
  );
}

export function simulate(recording: RedissonRecording): readonly RedissonObservation[] {
  const lab = labFor(recording);
  const manualClientId = `c${lab.clients.length}`;
  const steps = recording
    .filter((line) => line.op === "fault")
    .map(({ at, type, process }) => doneAt(at / 1_000, { type, process }));
  // The real servers had no sentinel.
  if (lab.servers > 1) steps.unshift(doneAt(0, { type: "pause", process: SENTINEL }));
  const seen: RedissonObservation[] = [];
  const thrown = new Map<string, string>();
  runLabCase(
    { id: "recorded", lab, seed: 1, steps, endsAt: recording[0].endsAt / 1_000, expect: [] },
    ({ at, process, event }) => {
      const by = event.type === "redis-command" ? clientOf(event.connection) : (process ?? "");
      if (event.type === "program-knows" && event.name === "exception")
        thrown.set(by, event.value?.split(":")[0] ?? "");
      const what = describeEvent(event);
      if (what !== null && by.startsWith("c") && by !== manualClientId)
        seen.push({ op: "seen", at: Math.round((at - lab.warmUp) / MS), by, what });
    },
  );
  return seen.map((one) =>
    one.what === "returns" && thrown.has(one.by) ? { ...one, what: `throws ${thrown.get(one.by)}` } : one,
  );
}

function describeEvent(event: AnyEvent): string | null {
  if (event.type === "redis-command") return normaliseCommand(event.args);
  if (event.type === "lock-believes" && event.holds) return `holds [${event.token ?? ""}]`;
  return event.type === "program-state" && ["done", "gave-up"].includes(event.state) ? "returns" : null;
}

function labFor([{ variant, ttl, fairLockWaitTimeout, replica }, ...lines]: RedissonRecording): LabConfig {
  const clients = lines
    .filter((line) => line.op === "client")
    .map(({ at, work, limit, reentry = "none" }) => ({
      startAt: at * MS,
      params: { work: work * MS, limit: limit === undefined ? null : limit * MS, options: { reentry } },
    }));
  const orders = lines.filter((line) => line.op === "hand").map(({ at, args }) => ({ at: at * MS, request: { args } }));
  const options = { fairLockWaitTimeout: fairLockWaitTimeout * MS, redissonServers: replica ?? "single" };
  const manualClient = { startAt: 0, program: "redis-by-hand", params: { orders } };
  return redissonLab(
    variant,
    [...clients, manualClient],
    { ttl: ttl * MS, options },
    { servers: replica === undefined ? 1 : 2 },
  );
}
