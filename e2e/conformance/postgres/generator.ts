/**
 * Generates random PostgreSQL programs of four sessions. The simulated server runs alongside, so that only idle
 * sessions send queries, and so that two sessions are never woken to race for a row, which the operating system would
 * decide.
 */
import { type Rng, rngFor } from "../../../engine/base/rng.ts";
import { ROW_MODES } from "../../../engine/systems/postgres/core/modes.ts";
import { SimulatedPostgres } from "./simulated.ts";
import type { PostgresStep, Setup, StepOutcome } from "./trace.ts";

export interface PostgresProgram {
  readonly setup: Setup;
  /** Each step includes the simulated server's outcome. */
  readonly steps: readonly (PostgresStep & StepOutcome)[];
}

const LENGTH = 60;
const CONNS = ["A", "B", "C", "D"];
const TABLE = "CREATE TABLE t (id int PRIMARY KEY, v int NOT NULL DEFAULT 0); INSERT INTO t VALUES (1), (2), (3)";

/** In these templates, `{a|b}` is a random choice and `#` a random key. */
const FOR = `FOR {UPDATE|UPDATE|${Object.keys(ROW_MODES).join("|").toUpperCase()}}{||| NOWAIT| SKIP LOCKED}`;
const ROWS = [
  `SELECT * FROM t WHERE id = #{|| AND v % 2 = 0} ${FOR}`,
  `SELECT * FROM t ORDER BY id{| DESC} LIMIT {1|2} ${FOR}`,
  "UPDATE t SET v = v + 1 WHERE id = #{|| AND v = 0| AND v % 2 = 1} RETURNING *",
  "UPDATE t SET v = v + 1 WHERE id = #",
  "UPDATE t SET v = v + 1 WHERE id = (SELECT id FROM t ORDER BY v, id LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING id",
  "{DELETE FROM t|UPDATE t SET id = #} WHERE id = #",
  "INSERT INTO t VALUES (#){| ON CONFLICT DO NOTHING}",
  "INSERT INTO t VALUES (#, 1) ON CONFLICT (id) DO UPDATE SET v = t.v + excluded.v{| WHERE t.v % 2 = 0} RETURNING v",
  "SELECT * FROM t ORDER BY id",
];
const KEY = "({1|1|1|2|2|0, 1|hashtext('job')})";
const ADVISORY = [
  `SELECT pg_advisory{|_xact}_lock{||_shared}${KEY}`,
  `SELECT pg{|_try}_advisory{|_xact}_lock{|_shared}${KEY}`,
  `SELECT pg_advisory_unlock{||_shared}${KEY}`,
  `SELECT pg_advisory_{unlock_all()|lock(#)|lock(#)}`,
  "SELECT objid, objsubid, mode, granted FROM pg_locks WHERE locktype = 'advisory' ORDER BY 1, 2, 3, 4",
];
const OTHERS = [
  "SET{| LOCAL} lock_timeout = {0|'100ms'}",
  "{SHOW lock_timeout|RESET ALL|SELECT pg_backend_pid()}",
  "{BEGIN|COMMIT|ROLLBACK|DISCARD ALL}",
  "SELECT {1 / 0|* FROM nothing|pg_advisory_lock('job')|1 +}",
  "LOCK t IN {ROW SHARE|SHARE|EXCLUSIVE|ACCESS EXCLUSIVE} MODE{| NOWAIT}",
  "SET LOCAL idle_in_transaction_session_timeout = 20",
];

const pick = <Item>(rng: Rng, items: readonly Item[]): Item => items[rng.below(items.length)] as Item;

function sqlFrom(rng: Rng, patterns: readonly string[]): string {
  return pick(rng, patterns)
    .replaceAll(/\{(.*?)\}/g, (_, choices: string) => pick(rng, choices.split("|")))
    .replaceAll("#", () => String(rng.between(1, 3)));
}

function nextSql(rng: Rng, status: string, theme: readonly string[]): string {
  const lot = rng.below(100);
  if (status === "I" && lot < 50) return sqlFrom(rng, ["BEGIN{||| ISOLATION LEVEL REPEATABLE READ}"]);
  if (lot < (status === "E" ? 80 : 18)) return sqlFrom(rng, ["{COMMIT|COMMIT|ROLLBACK}"]);
  return sqlFrom(rng, lot < 90 ? theme : OTHERS);
}

export function randomProgram(seed: number, hasPool: boolean): PostgresProgram {
  const rng = rngFor(seed, "postgres");
  const pool = {
    mode: pick(rng, ["session", "no-reset", "transaction", "transaction"] as const),
    size: rng.between(2, 4),
  };
  const setup: Setup = hasPool && seed % 4 === 0 ? { pool } : {};
  const theme = pick(rng, [ROWS, ROWS, ADVISORY, [...ROWS, ...ADVISORY]]);
  const model = new SimulatedPostgres(setup);
  const steps: (PostgresStep & StepOutcome)[] = [];
  const statuses = new Map<string, string>();
  const take = (step: PostgresStep & { conn: string }): StepOutcome => {
    const outcome = model.runStep(step);
    steps.push({ ...step, ...outcome });
    if (step.op !== "cancel") statuses.set(step.conn, step.op === "close" ? "I" : "busy");
    for (const [conn, answers] of Object.entries(outcome.heard)) statuses.set(conn, answers.at(-1)?.status ?? "I");
    return outcome;
  };
  take({ op: "query", conn: "A", sql: TABLE });
  while (steps.length < LENGTH) {
    const conn = pick(rng, CONNS);
    const status = statuses.get(conn) ?? "I";
    if (rng.below(30) === 0) take({ op: "close", conn });
    else if (status !== "busy") {
      const { sessions } = take({ op: "query", conn, sql: nextSql(rng, status, theme) });
      if (sessions.filter((state) => /^waits: (?!advisory)/.test(state)).length > 1) take({ op: "cancel", conn });
    }
  }
  return { setup, steps: setup.pool === undefined ? steps : untilRace(steps) };
}

/**
 * Cuts the program off before a race: when connections return to the pool together, their order is arbitrary, and the
 * next client gets the later one.
 */
function untilRace(steps: PostgresProgram["steps"]): PostgresProgram["steps"] {
  const count = (state: string, step?: StepOutcome): number =>
    step?.sessions.filter((one) => one.startsWith(state)).length ?? 0;
  const race = steps.findIndex((step, i) => {
    const [waiting, queued] = [count("waits", steps[i - 1]), count("queued", steps[i - 1])];
    const returned = Object.values(step.heard)
      .flat()
      .filter(({ status }) => status === "I").length;
    return waiting > 1 || (waiting > 0 && (queued > 0 || returned > 1));
  });
  return race < 0 ? steps : steps.slice(0, race);
}
