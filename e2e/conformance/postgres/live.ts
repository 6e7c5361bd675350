/** `conformance postgres --live COUNT [FIRST]`, `--live listings` and `--record [NAME…]`. */
import { compareSeeds, recordAgain } from "../real-runs.ts";
import { findServer, type Installed } from "../real-system.ts";
import type { TraceLine } from "../trace-lines.ts";
import { type PostgresProgram, randomProgram } from "./generator.ts";
import { pgbouncerRelease, REAL_POSTGRES } from "./installed.ts";
import { RealPostgresCluster } from "./real-cluster.ts";
import { PostgresRecorder } from "./recorder.ts";
import { SimulatedPostgres } from "./simulated.ts";
import { describeStep, differenceOf } from "./suite.ts";
import type { PostgresStep, Setup } from "./trace.ts";

/** On a busy machine, lock_timeout occasionally fires before the deadlock check. */
const TRIES = 3;

/** The simulation models one release, so that release is used whichever is installed. */
const withDefaultRelease = (args: readonly string[]) =>
  args.includes("--release") ? args : [...args, "--release", REAL_POSTGRES.newest];

export function live(args: readonly string[]): Promise<number> {
  if (args[0] === "listings") return listings();
  const pool = pgbouncerRelease();
  process.stdout.write(
    pool === undefined
      ? "no program has a pool: PgBouncer is not installed\n"
      : `every fourth through PgBouncer ${pool}\n`,
  );
  return RealPostgresCluster.with((cluster) =>
    compareSeeds(REAL_POSTGRES, withDefaultRelease(args), async (server, seed) => {
      const program = randomProgram(seed, pool !== undefined);
      for (let tries = 1; ; tries += 1) {
        const difference = await compare(cluster, server, program);
        if (difference === null && tries > 1) process.stdout.write(`seed ${seed}: matched on attempt ${tries}\n`);
        if (difference === null || tries === TRIES) return difference;
      }
    }),
  );
}

async function listings(): Promise<number> {
  const { runListings } = await import("./listings.ts");
  const server = findServer(REAL_POSTGRES, REAL_POSTGRES.newest);
  return server === null ? 0 : RealPostgresCluster.with((cluster) => runListings(cluster, server));
}

async function compare(
  cluster: RealPostgresCluster,
  server: Installed,
  { setup, steps }: PostgresProgram,
): Promise<string | null> {
  await cluster.prepare(server, setup);
  const recorder = new PostgresRecorder(cluster, setup);
  try {
    for (const [i, step] of steps.entries()) {
      const difference = differenceOf(await recorder.runStep(step, step), step);
      if (difference !== null)
        return [JSON.stringify(setup), ...steps.slice(0, i + 1).map(describeStep), difference].join("\n");
    }
    return null;
  } finally {
    recorder.close();
  }
}

export function record(args: readonly string[]): Promise<number> {
  return RealPostgresCluster.with((cluster) =>
    recordAgain(REAL_POSTGRES, withDefaultRelease(args), async (server, program) => {
      const [setup, ...steps] = program as [TraceLine & Setup, ...PostgresStep[]];
      await cluster.prepare(server, setup);
      const [model, recorder] = [new SimulatedPostgres(setup), new PostgresRecorder(cluster, setup)];
      const lines: TraceLine[] = [{ ...setup, pgbouncer: setup.pool && pgbouncerRelease() }];
      try {
        for (const step of steps) lines.push({ ...step, ...(await recorder.runStep(step, model.runStep(step))) });
        return lines;
      } finally {
        recorder.close();
      }
    }),
  );
}
