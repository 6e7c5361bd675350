/**
 * Runs each PostgreSQL lock listing in two processes against a real server. B starts while A is working, and the
 * outcome must match the simulated lock program's.
 */
import { spawn } from "node:child_process";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { spawnSync } from "cross-spawn";
import { DECLARED, type DeclaredProgram } from "../../../engine/labs/catalog.ts";
import { who } from "../../../engine/labs/cases/parts.ts";
import { sqlCase, sqlLab } from "../../../engine/labs/cases/postgres.ts";
import { PROGRAMS } from "../../../engine/labs/systems.ts";
import { expandInitStatements } from "../../../engine/systems/postgres/system.ts";
import { runLabCase } from "../../../engine/verify/lab-case.ts";
import { listingSource } from "../../fixtures/listing-files.ts";
import { until } from "../loopback.ts";
import type { Installed } from "../real-system.ts";
import { HOSTS } from "./hosts.ts";
import { pgbouncerRelease } from "./installed.ts";
import { queryValue, type RealPostgresCluster } from "./real-cluster.ts";

type Ending = { readonly overlap: boolean; readonly tokens: readonly string[] } | { readonly counter: unknown };

const POSTGRES_PROGRAMS = DECLARED.filter(({ lock }) => lock.system === "postgres");
/** The programs whose outcome depends on a pool in transaction mode. */
const POOLED = ["pg-advisory-published", "pg-advisory-xact"];
const WITHIN_MS = 60_000;
/** Patterns in the server's log: B is waiting or has polled twice, and A has sent a heartbeat. */
const BLOCKED = /still waiting|(INSERT INTO locks[^]*?){3}/;
const HEARTBEAT = /: SELECT 1\n|SET until = now/;

export async function runListings(cluster: RealPostgresCluster, server: Installed): Promise<number> {
  const verdicts: boolean[] = [];
  const pooled = pgbouncerRelease() === undefined ? [] : POOLED;
  for (const host of HOSTS) {
    if (spawnSync(host.needs, ["--version"]).error) {
      process.stdout.write(`skipped: ${host.language} needs ${host.needs}\n`);
      continue;
    }
    const folder = join(cluster.servers.main.folder, host.language);
    mkdirSync(folder);
    const commands = host.build(
      folder,
      POSTGRES_PROGRAMS.map(({ id }) => listingSource(id, host.language)),
    );
    for (const [i, program] of POSTGRES_PROGRAMS.entries())
      for (const hasPool of pooled.includes(program.id) ? [false, true] : [false]) {
        await cluster.prepare(server, hasPool ? { pool: { mode: "transaction", size: 20 } } : {});
        const real = await onServer(cluster, program, hasPool, (env) => start(commands[i] ?? [], folder, env)).catch(
          String,
        );
        verdicts.push(isDeepStrictEqual(real, inLab(program, hasPool)));
        process.stdout.write(
          `${verdicts.at(-1) ? "ok" : "FAILED"}: ${program.id}, ${host.language}${hasPool ? ", pool" : ""}: ${JSON.stringify(real)}\n`,
        );
      }
  }
  const failed = verdicts.filter((isAlike) => !isAlike).length;
  process.stdout.write(`${verdicts.length - failed} passed, ${failed} failed\n`);
  return failed === 0 ? 0 : 1;
}

function inLab({ id }: DeclaredProgram, hasPool: boolean): Ending {
  const lab = sqlLab(id, [who(0), who(0.5)], { pool: hasPool ? "transaction" : "none" });
  const { row, overlaps, believed } = runLabCase(sqlCase(id, lab, [], 20, [])).view;
  return row
    ? { counter: row.value }
    : { overlap: overlaps.length > 0, tokens: believed.map(({ token }) => token ?? "") };
}

function start([command = "", ...args]: readonly string[], cwd: string, env: Readonly<Record<string, string>>) {
  const child = spawn(command, args, { cwd, env: { ...process.env, ...env } });
  const client = { child, printed: "", stderr: "", code: null as number | null };
  child.stdout.on("data", (text) => (client.printed += String(text)));
  child.stderr.on("data", (text) => (client.stderr += String(text)));
  child.on("close", (code) => (client.code = code ?? 1));
  return client;
}

type Client = ReturnType<typeof start>;

async function onServer(
  cluster: RealPostgresCluster,
  { id, lock, params }: DeclaredProgram,
  hasPool: boolean,
  begin: (env: Record<string, string>) => Client,
): Promise<Ending> {
  const { main, pool } = cluster.servers;
  const LOCK = params.lock ?? "";
  await queryValue(
    main.port,
    [
      "ALTER DATABASE postgres SET log_statement = 'all'",
      ...expandInitStatements({ initStatements: lock.initStatements ?? [], locks: [LOCK] }),
    ].join(";"),
  );
  const from = cluster.log().length;
  const logged = (pattern: RegExp): boolean => pattern.test(cluster.log().slice(from));
  const clients: Client[] = [];
  const comes = async (what: string, condition: () => boolean): Promise<void> => {
    await until(() => condition() || clients.some(({ code }) => code), WITHIN_MS);
    if (!condition())
      throw new Error(`timed out waiting for: ${what}. ${clients.map(({ stderr }) => stderr).join("")}`);
  };
  try {
    for (const ME of ["A", "B"]) {
      const client = begin({
        ME,
        LOCK,
        PGHOST: "127.0.0.1",
        PGPORT: String((hasPool ? pool : main).port),
        PGUSER: "postgres",
        PGDATABASE: "postgres",
      });
      clients.push(client);
      if (lock.goal !== "version") client.child.stdin.write("item\n");
      await comes(`${ME} works or waits`, () => client.printed !== "" || logged(BLOCKED));
    }
    if (PROGRAMS[id]?.threads["heartbeat"] !== undefined) await comes("a heartbeat", () => logged(HEARTBEAT));
    const overlap = clients.every(({ printed }) => printed !== "");
    for (const client of clients) {
      client.child.stdin.end();
      await comes("a good end", () => client.code === 0 && client.printed !== "");
    }
    if (lock.goal === "version") return { counter: await queryValue(main.port, "SELECT value FROM counters") };
    return { overlap, tokens: clients.map(({ printed }) => printed.replaceAll(/\D/g, "")) };
  } finally {
    for (const { child } of clients) child.kill();
  }
}
