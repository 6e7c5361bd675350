/** Programs whose logs must be the same on the simulated PostgreSQL and on a real one. */
import type { TraceEvent } from "../../sim/events.ts";

const withTwoClients = (body: string, options = "{}"): string => `import pg from "pg";
export default async function client() {
  const a = await new pg.Client().connect();
  const b = await new pg.Client(${options}).connect();
  const show = (db, ...query) => db.query(...query).then(
    ({ command, rowCount, rows }) => console.log(JSON.stringify([command, rowCount, rows])),
    (error) => console.log(JSON.stringify([error instanceof pg.DatabaseError, error.code, error.message])),
  );
  b.on("notice", ({ message }) => console.log(message));
  ${body}
  await Promise.all([a.end(), b.end()]);
}`;

export const PG_PROGRAMS: Readonly<Record<string, string>> = {
  "session locks": withTwoClients(`
    await show(a, "SELECT pg_advisory_lock($1)", [-42]);
    await show(a, "SELECT pg_try_advisory_lock($1::bigint) AS ok", [-42n]);
    await show(b, "SELECT pg_try_advisory_lock($1::int, $2::int4)", [-1, -42]);
    for (const db of [b, a, a]) {
      await show(db, { name: "free", text: "SELECT pg_advisory_unlock($1)", values: ["-42"] });
      await show(b, { text: "SELECT pg_try_advisory_lock(-42)", rowMode: "array" });
    }`),
  "transaction locks": withTwoClients(
    `await show(a, "BEGIN");
    await show(a, "SELECT pg_advisory_xact_lock(hashtext($1))", ["it's $1"]);
    await show(b, "SELECT pg_advisory_xact_lock(hashtext($1))", ["it's $1"]);
    for (const db of [b, a]) {
      await show(db, "COMMIT");
      await show(b, "SELECT pg_try_advisory_xact_lock(hashtext('it''s $1'))");
    }
    await show(b, "SHOW statement_timeout");`,
    '{ lock_timeout: 50, options: "-c statement_timeout=9s" }',
  ),
  parameters: withTwoClients(`
    await show(a, "SELECT hashtext($1) a, hashtext($1)::bigint b, $2::boolean c, $3 d, $4::timestamptz e", ["锁", false, 1, new Date(0)]);
    await show(a, "SELECT pg_try_advisory_lock($1)", [undefined]);
    await show(a, "SELECT pg_try_advisory_lock($1)", ["job"]);
    await show(a, "SELECT pg_try_advisory_lock($1, $2)", [2 ** 31, 1]);
    await show(a, "SELECT pg_try_advisory_lock($1::text)", [1]);`),
};

export const logsIn = (events: readonly TraceEvent[]): string[] =>
  events.flatMap(({ event }) => (event.type === "program-knows" && event.name === "console.log" && event.value) || []);
