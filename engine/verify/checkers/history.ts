/** Checks an etcd workload's history: linearizability, serializable reads and watch guarantees. */
import { EtcdHistory } from "../../systems/etcd/invariants/history.ts";
import type { Checker } from "./checker.ts";

export function historyChecker(): Checker {
  const history = new EtcdHistory();
  const counts = {};
  return {
    counts,
    add: (traced) => history.add(traced),
    result(at) {
      const { store, wrongLocalReads, watchViolations, ...checked } = history.check();
      Object.assign(counts, checked);
      if (store.result === "not-linearizable") {
        const { stuck: operation, order } = store;
        return {
          rule: "linearizability",
          at,
          figures: { explained: order.length, last: order.at(-1) ?? null, operation },
        };
      }
      if (wrongLocalReads.length > 0) return { rule: "local-reads", at, figures: { ...wrongLocalReads[0] } };
      if (watchViolations.length > 0) return { rule: "watch-guarantees", at, figures: { ...watchViolations[0] } };
      return store.result === "undecided" || checked.operations === 0 ? "undecided" : "holds";
    },
  };
}
