/** The fair lock as published in an article (following the jetcd demo). Each comment below marks a bug. */
import type { Event } from "../../../systems/etcd/core/api/messages.ts";
import type { ResponseOf } from "../../../systems/etcd/core/api/methods.ts";
import type { WatchOver } from "../../../systems/etcd/driver.ts";
import { calling, granting, renewing } from "../../steps/etcd.ts";
import { believing } from "../../steps/work.ts";
import { variantOf } from "../../variant.ts";
import { awaiting, COMMON, afterRelease, granted, listing, putting, queued, unwatching, watching } from "./common.ts";

export const PUBLISHED = variantOf(COMMON, {
  id: "etcd-fair-published",
  steps: {
    grant: {
      act: ({ params }) => granting(params),
      // If the grant fails, it puts a key without a lease, which never expires.
      then: (l, got) => (got.type === "answer" ? granted(l, got.body) : { to: "put" }),
    },
    put: {
      act: putting,
      // An error is logged and ignored, so the revision stays 0.
      then: (_l, got) => (got.type === "answer" ? queued(got.body) : { to: "read" }),
    },
    read: {
      // The prefix lacks a trailing slash, and sorting by mod revision lets a second put change the order.
      act: ({ params }) => listing(params.lock, "MOD"),
      then: (l, got, here) => {
        if (got.type !== "answer") return { to: "read" };
        const { kvs } = got.body as ResponseOf<"KV/Range">;
        const [first] = kvs;
        if (first === undefined || first.modRevision === l.revision)
          return { to: "work", set: believing(here, l.params, String(l.revision)) };
        // If its own key is missing from the list, it watches the first key.
        const mine = kvs.findIndex(({ key }) => key === l.key);
        return { to: "watch", set: { before: kvs[Math.max(0, mine - 1)]?.key ?? null } };
      },
    },
    watch: {
      // The watch starts now instead of at the revision of the read, so it can miss the delete.
      act: ({ before }) => ({ do: "watch", request: { type: "watch", key: before ?? "", options: {} } }),
      then: ({ before }, got) => watching(before, got),
    },
    await: {
      act: awaiting,
      then: (l, got, here) => {
        if (got.type !== "event") return { to: "await" };
        // Any event on the predecessor's key is treated as acquiring the lock.
        const { type } = got.event as Event | WatchOver;
        return { to: "unwatch", set: { wokenBy: type, ...believing(here, l.params, String(l.revision)) } };
      },
    },
    unwatch: { act: unwatching, then: () => ({ to: "work", set: { watch: null } }) },
    // It gives up but leaves its key, which the heartbeat thread keeps alive.
    "unwatch-lost": { act: unwatching, then: () => ({ to: null, set: { watch: null, watches: null } }) },
    // The lease is not revoked.
    "give-back": { act: ({ key }) => calling("KV/DeleteRange", { key }), then: afterRelease },
    // The keep-alive response is ignored.
    beat: { act: ({ lease }) => ({ ...renewing(lease), detached: true }), then: () => ({ to: "beat-sleep" }) },
  },
});
