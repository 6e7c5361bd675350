import { expect, it } from "vitest";
import { rngFor } from "../../../base/rng.ts";
import { HOUR } from "../../../base/units.ts";
import { linesOf } from "../../../../e2e/conformance/trace-lines.ts";
import { requiredRecordings } from "../../../../e2e/conformance/recordings.ts";
import { Database } from "./database.ts";
import { newHeap, replay } from "./heap.ts";
import { rowsOf } from "./report.ts";
import { DEFAULTS } from "./settings.ts";
import { newDatabase } from "./state.ts";

const RECORDED = requiredRecordings("postgres")
  .flatMap(([, text]) => linesOf(text))
  .flatMap(({ sql }) => (typeof sql === "string" ? [sql.split(/\b/)] : []));
const TOKENS = RECORDED.flat();

it.each([1, 2])("garbled SQL breaks nothing, and the log alone gives the same rows: seed %i", (seed) => {
  const rng = rngFor(seed, "garbled");
  const [now, replica] = [{ mono: 0, wall: 0, awake: 0 }, newHeap()];
  const database = new Database(
    { ...newDatabase(1), isStandby: false },
    {
      now,
      isSynchronous: false,
      answer() {},
      flushed: () => 0,
      replicated: () => 0,
      log(changes) {
        replay(replica, changes);
        return 0;
      },
    },
  );
  const { state } = database;
  const rowsIn = (heap: typeof replica) =>
    rowsOf({ ...state, heap })
      .map((row) => JSON.stringify(row))
      .sort();
  for (let i = 0; i < 2_000; i += 1) {
    const tokens = RECORDED[rng.below(RECORDED.length)] ?? [];
    const session = state.sessions[rng.below(4)] ?? database.session(database.connect(DEFAULTS));
    const sql = tokens.map((word) => (rng.below(25) === 0 ? TOKENS[rng.below(TOKENS.length)] : word)).join("");
    if (session.query === null) database.ask(session.pid, sql);
    else if (rng.below(4) === 0) session.signal = "terminate";
    now.mono += HOUR;
    database.settle();
    expect(rowsIn(replica)).toEqual(rowsIn(state.heap));
  }
  expect(replica.commits).toBeGreaterThan(10);
});
