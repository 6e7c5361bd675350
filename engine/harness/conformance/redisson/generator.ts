/** Random clients and faults. A real run takes real time, so only programs are kept that a small delay does not change. */
import { type Rng, rngFor } from "../../../base/rng.ts";
import { A } from "../../../labs/stories/parts.ts";
import { type ClientLine, type FaultLine, type HandLine, type Head, LOCK_NAME, type Recording } from "./recording.ts";
import { difference, ownRun } from "./suite.ts";

const VARIANTS = ["watchdog", "lease-time", "fair", "fenced"] as const;
const ENDS_AT = 26_000;
const DELAY_MS = 700;
/** More is a waiter of the fair lock that asks without a pause, which would take a whole core. */
const SEEN_MAX = 100;

const pick = <const T>(rng: Rng, ...among: readonly T[]): T => among[rng.below(among.length)] as T;

export function programOf(seed: number): Recording {
  const rng = rngFor(seed, "redisson");
  const variant = pick(rng, ...VARIANTS);
  for (;;) {
    const program = drawn(rng, variant);
    if (!hasRace(program) && isSteady(program)) return program;
  }
}

function drawn(rng: Rng, variant: Head["variant"]): Recording {
  const ttl = variant === "lease-time" ? rng.between(3, 9) * 1_000 : pick(rng, 15_000, 18_000, 30_000);
  const replica = rng.below(4) === 0 && { replica: pick(rng, "sentinel", "unchecked", "single") };
  // Who of several waiters gets a lock that is not fair is a race.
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
    ...mishap(rng),
  ];
}

function mishap(rng: Rng): readonly (FaultLine | HandLine)[] {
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

/** The first unlock of a fair lock that is lost wakes a waiter, whose try then races the second unlock. */
function hasRace([{ variant }, ...lines]: Recording): boolean {
  const unlocksTwice = lines.some((line) => line.op === "client" && line.reentry === "balanced");
  return variant === "fair" && unlocksTwice && lines.some(({ op }) => op === "hand");
}

function isSteady(program: Recording): boolean {
  const seen = ownRun(program);
  const shifted = program.flatMap((line, i) =>
    Object.entries(line)
      .filter(([name, value]) => ["at", "work", "endsAt"].includes(name) && value !== 0)
      .flatMap(([name, value]) =>
        [-DELAY_MS, DELAY_MS].map((by) => program.with(i, { ...line, [name]: Number(value) + by })),
      ),
  );
  return (
    seen.length <= SEEN_MAX &&
    shifted.every((other) => difference(seen, ownRun(other as unknown as Recording), 2 * DELAY_MS) === null)
  );
}
