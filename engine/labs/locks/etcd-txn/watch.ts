/** The transaction lock with a watch. Every waiter watches the key, so each release wakes all of them. */
import type { Event } from "../../../systems/etcd/core/api/messages.ts";
import type { WatchOver } from "../../../systems/etcd/driver.ts";
import { redirectStep, variantOf } from "../../variant.ts";
import { RETRY, TRY } from "./retry.ts";

export const WATCH = variantOf(RETRY, {
  id: "etcd-txn-watch",
  without: ["pause"],
  steps: {
    txn: redirectStep(TRY, "pause", "watch"),
    watch: {
      act: ({ params, readAt }) => ({
        do: "watch",
        request: { type: "watch", key: params.lock, options: { startRevision: readAt + 1, filters: ["NOPUT"] } },
      }),
      then: (_l, got) => ({ to: "await", set: { watch: got.type === "watching" ? got.watch : 0, watches: "*" } }),
    },
    await: {
      act: ({ watch }) => ({ do: "await", watch, until: null }),
      then: (_l, got) => {
        if (got.type !== "event") return { to: "await" };
        const { type } = got.event as Event | WatchOver;
        return type === "DELETE" || type === "watch-over" ? { to: "unwatch", set: { watches: null } } : { to: "await" };
      },
    },
    unwatch: { act: ({ watch }) => ({ do: "unwatch", watch }), then: () => ({ to: "txn" }) },
  },
});
