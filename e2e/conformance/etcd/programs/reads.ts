/**
 * Generates random range reads, also in transactions: many rows with ties, in every sort order and at every revision.
 */
import {
  b64,
  RandomChoices,
  type EtcdProgram,
  EVERYTHING,
  keyOf,
  KV,
  prefixOf,
  rangeOf,
  type RequestRange,
  runSequentially,
} from "./builders.ts";

const TARGETS = ["KEY", "VERSION", "CREATE", "MOD", "VALUE"];
const ORDERS = ["NONE", "ASCEND", "DESCEND"];

export function readsProgram(seed: number): EtcdProgram {
  return {
    name: `reads-${seed}`,
    about: "many rows with ties, sorted and filtered in every way",
    seed,
    run: async (recorder) => {
      const draw = new RandomChoices(seed, "reads");
      const rows = draw.between(13, 140);
      const values = draw.pick([1, 2, 3, 5, 12, 60]);
      const key = (): string =>
        `${draw.pick(["k", "k", "k", "m/"])}${String(draw.below(rows)).padStart(draw.pick([1, 3]), "0")}`;
      const value = (): string => `v${draw.below(values)}`;
      const ordered = draw.percent(30);
      const put = (i: number): Promise<unknown> =>
        recorder.call(`${KV}put`, {
          key: b64(ordered ? `k${String(i).padStart(3, "0")}` : key()),
          value: b64(value()),
        });
      // A transaction gives many rows one revision.
      const putMany = (): Promise<unknown> => {
        const keys = new Set(draw.many(1, 40, key));
        return recorder.call(`${KV}txn`, {
          success: [...keys].map((each) => ({ request_put: { key: b64(each), value: b64(value()) } })),
        });
      };
      await runSequentially(draw.between(2, 12), () => putMany());
      await runSequentially(rows, put);
      await runSequentially(draw.between(0, 25), () =>
        draw.percent(70) ? put(draw.below(rows)) : recorder.call(`${KV}deleterange`, keyOf(key())),
      );
      const span = (): RequestRange =>
        draw.weighted<RequestRange>([
          [5, () => prefixOf(draw.pick(["k", "k0", "k1", "m/"]))],
          [4, () => EVERYTHING],
          [2, () => rangeOf(key(), key())],
          [1, () => rangeOf(key(), "\0")],
        ]);
      const near = (): string => String(Math.max(1, recorder.revision - draw.below(rows + 5)));
      const range = (): object => ({
        ...span(),
        ...(draw.percent(85) && { sort_target: draw.pick(TARGETS) }),
        ...(draw.percent(80) && { sort_order: draw.pick(ORDERS) }),
        ...(draw.percent(40) && { limit: String(draw.pick([1, 2, 5, 12, 13, 14, 30, rows])) }),
        ...(draw.percent(25) && { revision: near() }),
        ...(draw.percent(25) && { keys_only: true }),
        ...(draw.percent(4) && { count_only: true }),
        ...(draw.percent(12) && { min_mod_revision: near() }),
        ...(draw.percent(12) && { max_mod_revision: near() }),
        ...(draw.percent(12) && { min_create_revision: near() }),
        ...(draw.percent(12) && { max_create_revision: near() }),
        ...(draw.percent(10) && { serializable: true }),
      });
      await runSequentially(70, () =>
        draw.percent(85)
          ? recorder.call(`${KV}range`, range())
          : recorder.call(`${KV}txn`, { success: draw.many(1, 3, () => ({ request_range: range() })) }),
      );
    },
  };
}
