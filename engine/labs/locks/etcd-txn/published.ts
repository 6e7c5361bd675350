/**
 * The transaction lock as published in an article (following the Go demo). A client that loses gives up, and an expired
 * lease crashes the process.
 */
import { renewAction } from "../../steps/etcd.ts";
import { redirectStep, variantOf } from "../../variant.ts";
import { afterRenewal, RETRY, TRY, ttlIn } from "./retry.ts";

/** Go's panic message. */
const NIL = "panic: runtime error: invalid memory address or nil pointer dereference";

export const PUBLISHED = variantOf(RETRY, {
  id: "etcd-txn-published",
  without: ["pause"],
  steps: {
    txn: redirectStep(redirectStep(TRY, "pause", "give-up"), "begin", "give-up"),
    "give-up": { act: () => ({ do: "decide" }), then: () => ({ to: "revoke", set: { state: "gave-up" } }) },
    beat: {
      act: ({ lease }) => renewAction(lease),
      then: (l, got, { mono }) => {
        const ttl = ttlIn(got);
        // A closed channel yields nil, and the next line prints its ID.
        if (ttl === null ? mono >= l.channelUntil : ttl <= 0) throw new Error(NIL);
        return afterRenewal(l, got);
      },
    },
  },
});
