/** Generates random programs on MVCC history: reads of old revisions, compactions and hashes, with restarts. */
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
  restart,
  runSequentially,
} from "./builders.ts";

export function historyProgram(seed: number): EtcdProgram {
  return {
    name: `history-${seed}`,
    about: "old revisions, compactions, hashes and restarts",
    seed,
    run: async (recorder) => {
      const draw = new RandomChoices(seed, "history");
      const keys = draw.pick([3, 8, 40]);
      const key = (): string => `k${draw.below(keys)}`;
      const span = (): RequestRange =>
        draw.weighted<RequestRange>([
          [4, () => keyOf(key())],
          [3, () => prefixOf("k")],
          [1, () => EVERYTHING],
          [2, () => rangeOf(key(), key())],
        ]);
      const put = (): Promise<unknown> =>
        recorder.call(`${KV}put`, { key: b64(key()), value: b64(`v${draw.below(99)}`) });
      const revision = (): string => String(draw.below(recorder.revision + 3));
      const steps: readonly (readonly [number, () => Promise<unknown>])[] = [
        [30, put],
        [8, () => recorder.call(`${KV}deleterange`, span())],
        [
          6,
          () =>
            recorder.call(`${KV}txn`, {
              success: [...new Set(draw.many(2, 9, key))].map((each) =>
                draw.percent(60)
                  ? { request_put: { key: b64(each), value: b64("t") } }
                  : { request_delete_range: keyOf(each) },
              ),
            }),
        ],
        [
          25,
          () =>
            recorder.call(`${KV}range`, {
              ...span(),
              revision: revision(),
              ...(draw.percent(30) && { count_only: true }),
            }),
        ],
        [
          3,
          () =>
            recorder.call(`${KV}txn`, {
              success: [
                { request_range: { ...span(), revision: revision() } },
                ...(draw.percent(50) ? [{ request_put: { key: b64(key()), value: b64("r") } }] : []),
              ],
            }),
        ],
        [
          5,
          () => recorder.call(`${KV}compaction`, { revision: revision(), ...(draw.percent(50) && { physical: true }) }),
        ],
        [10, () => recorder.hashKV(draw.percent(30) ? undefined : Number(revision()))],
        [
          1,
          () =>
            recorder.call(`${KV}compaction`, {
              revision: draw.pick(["0", "-1", String(recorder.revision), "9223372036854775807"]),
            }),
        ],
      ];
      await runSequentially(draw.between(1, 3), async (i) => {
        if (i > 0) await restart(recorder, draw.pick(["graceful", "kill"]));
        await runSequentially(45, () => draw.weighted(steps));
      });
      await recorder.call(`${KV}range`, EVERYTHING);
      await recorder.hashKV();
    },
  };
}
