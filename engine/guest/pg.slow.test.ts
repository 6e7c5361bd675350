/** What is particular to advisory locks. `mistakes.slow.test.ts` has a case for each of their own mistakes. */
import { expect, it } from "vitest";
import { SECOND } from "../base/units.ts";
import { type Edit, edited } from "../../e2e/fixtures/own-locks/variants.ts";
import type { LabConfig } from "../labs/config.ts";
import { labRunConfig } from "../run/labs.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import type { ProcessId } from "../bus/command.ts";
import { diagnosisOf } from "../verify/search/diagnosis.ts";
import { LabExecution } from "../verify/search/lab/execution.ts";
import type { LabFault, LimitKind } from "../verify/search/lab-types.ts";
import { ownLab } from "../verify/search/own/lab.ts";
import { resultsOf, searchOf } from "../verify/search/testing.ts";
import { labOfText, programOf } from "./testing.ts";

const PAUSE: LabFault = {
  kind: "pause",
  client: "c1" as ProcessId,
  target: "client",
  program: "own-postgres-program",
  step: "10 read",
  nth: 1,
  after: 0,
  duration: null,
};

const onPool = (body: string, options = ""): string =>
  programOf(`${body};\nawait critical(work);`, `import { Pool } from "pg"; const db = new Pool(${options});`);

it.each([
  ["$1::bigint", "-5n", '{ connectionString: "postgres://u:p%40@[::1]:6432/d?sslmode=require&sslrootcert=ca" }', "-5"],
  [
    "$1, $2::int",
    "-7, 9",
    '{ host: "db", password: "p", ssl: {}, application_name: "c2/a", lock_timeout: 9 }',
    "-7, 9",
  ],
])("finds the key of pg_advisory_lock(%s)", (key, values, options, lock) => {
  const text = onPool(`await db.query("SELECT pg_advisory_lock(${key})", [${values}])`, options);
  expect(labOfText(text)).toMatchObject({ system: "own-postgres", lock, source: { holder: "key" } });
});

it.each([
  ['"LISTEN jobs"', "This SQL"],
  [`"SELECT E'a', $1", [1]`, "strings with a prefix"],
  ['"SELECT * FROM jobs"', "your own schema"],
  ['"SELECT pg_advisory_lock_shared(1)"', "shared advisory lock"],
  [`"SET application_name = 'api'"`, "application_name"],
  ['"SET lock_timeout = $1", [5]', "takes no parameters"],
])("does not test the query %s, even inside a try", (query, reason) => {
  const text = onPool(`try { await db.query(${query}); } catch {}`);
  expect(ownLab(ALL_SYSTEMS, text)).toEqual({ untested: expect.stringContaining(reason), line: 3 });
});

it("reports a query that waited in a queue at its own line", () => {
  const text = onPool('const c = await db.connect(); c.query("SELECT 1");\nawait c.query("LISTEN jobs")');
  expect(ownLab(ALL_SYSTEMS, text)).toMatchObject({ line: 4 });
});

it.each<[string, string, ...Edit[]]>([
  ["pg-pool.ts", "connection-closes 7", ["Pool()", "Pool({ idleTimeoutMillis: 300_000 })"]],
  ["pg-client.ts", "connection-closes 15", ["await critical", "critical"], [/await.*unlock.*/, ""]],
  ["pg-client.ts", "releases-early 14", ["await critical", "critical"]],
  ["pg-client.ts", "no-grant 8", ["pg_advisory_lock", "pg_try_advisory_lock"]],
  ["pg", "transaction-ends 19", ["await critical", "critical"]],
  ["pg", "never-released 12", ["xact_", ""]],
])("%s shows the mistake %s without a fault", (name, mistake, ...edits) => {
  const { mistakes } = diagnosisOf(resultsOf(searchOf(labOfText(edited(name, edits)), { only: [] })));
  expect(mistakes.map(({ kind, line }) => `${kind} ${line}`)).toEqual([mistake]);
});

it.each<[string, LimitKind[], Partial<LabConfig>, Partial<LabFault>?]>([
  ["a restart", ["connection-lost"], {}, { kind: "leader-crash", target: "leader", duration: SECOND }],
  [
    "a grant from a replaced primary",
    [],
    { servers: 3 },
    { kind: "partition", target: "leader", duration: 30 * SECOND },
  ],
  ["an endless pause", ["holder-hangs"], {}, {}],
  ["a pooler", ["transaction-pooler"], { setup: { options: { pool: "transaction" } } }],
])("with a sound lock, %s is no mistake, and shows the limits %j", (_, limits, changes, shape) => {
  const clients = [0, 2, 8].map((start) => ({ startAt: start * SECOND, params: { work: 15 * SECOND } }));
  const config = labRunConfig({ ...labOfText(edited("pg-client.ts")), clients, ...changes });
  const { diagnosis } = new LabExecution(ALL_SYSTEMS, { seed: 1, config }).run(shape ? [{ ...PAUSE, ...shape }] : []);
  expect(diagnosis).toMatchObject({ mistake: null, limits });
});
