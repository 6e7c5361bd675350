/** As an article has it (the Go demo's way): a loser gives up, and a lease that ends takes the process with it. */
import { renewing } from "../../steps/etcd.ts";
import { rerouted, variantOf } from "../../variant.ts";
import { renewed, RETRY, TRY, ttlIn } from "./retry.ts";

/** What Go says of it. */
const NIL = "panic: runtime error: invalid memory address or nil pointer dereference";

export const PUBLISHED = variantOf(RETRY, {
  id: "etcd-txn-published",
  without: ["pause"],
  steps: {
    txn: rerouted(rerouted(TRY, "pause", "give-up"), "begin", "give-up"),
    "give-up": { act: () => ({ do: "decide" }), then: () => ({ to: "revoke", set: { state: "gave-up" } }) },
    beat: {
      act: ({ lease }) => renewing(lease),
      then: (l, got, { mono }) => {
        const ttl = ttlIn(got);
        // A closed channel yields nil, and the next line prints its ID.
        if (ttl === null ? mono >= l.channelUntil : ttl <= 0) throw new Error(NIL);
        return renewed(l, got);
      },
    },
  },
});
