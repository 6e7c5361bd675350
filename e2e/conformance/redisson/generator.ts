/**
 * Generates random Redisson clients and faults. Real runs use real time, so only programs whose outcome a small delay
 * cannot change are kept.
 */
import { type Rng, rngFor } from "../../../engine/base/rng.ts";
import { A } from "../../../engine/labs/cases/parts.ts";
import {
  type ClientLine,
  type FaultLine,
  type HandLine,
  type RedissonHeader,
  LOCK_NAME,
  type RedissonRecording,
} from "./recording.ts";
import { difference, simulate } from "./suite.ts";

const VARIANTS = ["watchdog", "lease-time", "fair", "fenced"] as const;
const ENDS_AT = 26_000;
const DELAY_MS = 700;
/** More commands than this mean that a fair lock's waiter is busy-polling, which would use a whole core. */
const SEEN_MAX = 100;

const pick = <const T>(rng: Rng, ...among: readonly T[]): T => among[rng.below(among.length)] as T;

export function programOf(seed: number): RedissonRecording {
  const rng = rngFor(seed, "redisson");
  const variant = pick(rng, ...VARIANTS);
  for (;;) {
    const program = randomProgram(rng, variant);
    if (!hasRace(program) && toleratesJitter(program)) return program;
  }
}

function randomProgram(rng: Rng, variant: RedissonHeader["variant"]): RedissonRecording {
  const ttl = variant === "lease-time" ? rng.between(3, 9) * 1_000 : pick(rng, 15_000, 18_000, 30_000);
  const replica = rng.below(4) === 0 && { replica: pick(rng, "sentinel", "unchecked", "single") };
  // With a non-fair lock, several waiters would race for it.
  const clients = Array.from(
    { length: variant === "fair" ? rng.between(3, 4) : 2 },
    (_, i): ClientLine => ({
      op: "client",
      at: i * 1_500,
      work: rng.between(15, 140) * 100,
      ...(rng.below(3) === 0 && { limit: rng.below(10) * 1_000 }),
      reentry: pick(rng, "none", "none", "none", "balanced", "balanced", "forgotten"),
    }),
  );
  return [
    { op: "case", variant, ttl, fairLockWaitTimeout: 300_000, ...replica, endsAt: ENDS_AT },
    ...clients,
    ...randomFault(rng),
  ];
}

function randomFault(rng: Rng): readonly (FaultLine | HandLine)[] {
  const at = rng.between(10, 90) * 100;
  const toA = { op: "fault", process: A, at } as const;
  const faults = pick<readonly FaultLine[]>(
    rng,
    [{ ...toA, type: "crash" }],
    [
      { ...toA, type: "pause" },
      { ...toA, type: "resume", at: at + 2_000 },
    ],
  );
  const args = pick(
    rng,
    ["DEL", LOCK_NAME],
    ["SET", LOCK_NAME, "text"],
    ["PERSIST", LOCK_NAME],
    ["PEXPIRE", LOCK_NAME, "1500"],
  );
  return pick<readonly (FaultLine | HandLine)[]>(
    rng,
    [],
    [],
    [{ op: "hand", at, args }],
    [{ op: "hand", at, args }],
    faults,
  );
}

/** When a fair lock has been lost, the first unlock wakes a waiter, whose attempt then races with the second unlock. */
function hasRace([{ variant }, ...lines]: RedissonRecording): boolean {
  const unlocksTwice = lines.some((line) => line.op === "client" && line.reentry === "balanced");
  return variant === "fair" && unlocksTwice && lines.some(({ op }) => op === "hand");
}

function toleratesJitter(program: RedissonRecording): boolean {
  const seen = simulate(program);
  const shifted = program.flatMap((line, i) =>
    Object.entries(line)
      .filter(([name, value]) => ["at", "work", "endsAt"].includes(name) && value !== 0)
      .flatMap(([name, value]) =>
        [-DELAY_MS, DELAY_MS].map((by) => program.with(i, { ...line, [name]: Number(value) + by })),
      ),
  );
  return (
    seen.length <= SEEN_MAX &&
    shifted.every((other) => difference(seen, simulate(other as unknown as RedissonRecording), 2 * DELAY_MS) === null)
  );
}
