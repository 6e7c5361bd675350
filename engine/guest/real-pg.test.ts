/** Runs the same programs in the simulation, and in Node with all of `pg` on a real PostgreSQL. */
import { createRequire } from "node:module";
import { setTimeout as sleep } from "node:timers/promises";
import { compileFunction } from "node:vm";
import { transform } from "sucrase";
import { expect, it } from "vitest";
import { MS } from "../base/units.ts";
import { REAL_POSTGRES } from "../../e2e/conformance/postgres/installed.ts";
import { RealPostgresCluster } from "../../e2e/conformance/postgres/real-cluster.ts";
import { findServer } from "../../e2e/conformance/real-system.ts";
import { logsIn, PG_PROGRAMS } from "../../e2e/fixtures/own-locks/pg-programs.ts";
import { sample } from "../../e2e/fixtures/own-locks/samples.ts";
import { edited } from "../../e2e/fixtures/own-locks/variants.ts";
import { labRunConfig } from "../run/labs.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import { LabExecution } from "../verify/search/lab/execution.ts";
import { runAlone } from "../verify/search/own/runs.ts";
import { labOfText } from "./testing.ts";

const WORK_MS = 2_000;
const RIVAL_AFTER_MS = 200;
/** Each lock, and whether two clients lose an increment with it. */
const LOCKS: readonly (readonly [string, boolean])[] = [
  [sample("pg"), false],
  [sample("pg-client.ts"), false],
  [sample("pg-pool.ts"), false],
  [edited("pg-pool.ts", [["Pool()", "Pool({ idleTimeoutMillis: 100 })"]]), true],
  [edited("pg", [['"BEGIN"', '"SELECT 1"']]), true],
];

const pg = createRequire(import.meta.url)("pg") as Record<"Client" | "Pool", new (options: object) => object>;

/** The package, with every address replaced by that of the test's server. */
function pgAt(port: number): object {
  class Client extends pg.Client {
    constructor(options?: object | string) {
      const own = typeof options === "string" ? {} : options;
      super({ ...own, host: "127.0.0.1", port, user: "postgres", database: "postgres" });
    }
  }
  class Pool extends pg.Pool {
    constructor(options?: object) {
      super({ ...options, Client });
    }
  }
  return { ...pg, Client, Pool };
}

async function runReal(text: string, port: number, lab = {}): Promise<string[]> {
  const logs: string[] = [];
  const exports = {} as { default: () => Promise<void> };
  const { code } = transform(text, { transforms: ["typescript", "imports"] });
  const load = (name: string) => (name === "pg" ? pgAt(port) : lab);
  compileFunction(code, ["exports", "require", "console"])(exports, load, {
    error() {},
    log: (line: string) => logs.push(line),
  });
  await exports.default();
  return logs;
}

async function losesReally(text: string, port: number): Promise<boolean> {
  let value = 0;
  const counter = { read: () => value, write: (next: number) => (value = next) };
  const lab = { counter, sleep, work: () => sleep(WORK_MS), critical: (section: () => unknown) => section() };
  await Promise.all([0, RIVAL_AFTER_MS].map((ms) => sleep(ms).then(() => runReal(text, port, lab))));
  return value < 2;
}

function losesInSimulation(text: string): boolean {
  const clients = [0, RIVAL_AFTER_MS].map((ms) => ({ startAt: ms * MS, params: { work: WORK_MS * MS } }));
  const config = labRunConfig({ ...labOfText(text), clients });
  return new LabExecution(ALL_SYSTEMS, { seed: 1, config }).run([]).failures.some(({ kind }) => kind === "stale-write");
}

const installed = findServer(REAL_POSTGRES, undefined);

it.skipIf(installed === null)("programs and locks behave as on a real server", { timeout: 180_000 }, () =>
  RealPostgresCluster.with(async (cluster) => {
    await cluster.prepare(installed!, {});
    const { port } = cluster.servers.main;
    const lab = labOfText(sample("pg"));
    for (const [name, text] of Object.entries(PG_PROGRAMS)) {
      const { events } = runAlone(ALL_SYSTEMS, { ...lab, source: { ...lab.source!, text } }, 0);
      expect.soft(logsIn(events), name).toEqual(await runReal(text, port));
    }
    for (const [text, loses] of LOCKS)
      expect.soft([await losesReally(text, port), losesInSimulation(text)], text).toEqual([loses, loses]);
  }),
);
