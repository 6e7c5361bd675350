/** The fair lock as published in an article (following the jetcd demo). Each comment below marks a bug. */
import type { Event } from "../../../systems/etcd/core/api/messages.ts";
import type { ResponseOf } from "../../../systems/etcd/core/api/methods.ts";
import type { WatchOver } from "../../../systems/etcd/driver.ts";
import { callAction, grantAction, renewAction } from "../../steps/etcd.ts";
import { believing } from "../../steps/work.ts";
import { variantOf } from "../../variant.ts";
import {
  awaitAction,
  COMMON,
  afterRelease,
  afterGrant,
  listAction,
  putAction,
  afterPut,
  unwatchAction,
  afterWatch,
} from "./common.ts";

export const PUBLISHED = variantOf(COMMON, {
  id: "etcd-fair-published",
  steps: {
    grant: {
      act: ({ params }) => grantAction(params),
      // If the grant fails, it puts a key without a lease, which never expires.
      then: (l, got) => (got.type === "answer" ? afterGrant(l, got.body) : { to: "put" }),
    },
    put: {
      act: putAction,
      // An error is logged and ignored, so the revision stays 0.
      then: (_l, got) => (got.type === "answer" ? afterPut(got.body) : { to: "read" }),
    },
    read: {
      // The prefix lacks a trailing slash, and sorting by mod revision lets a second put change the order.
      act: ({ params }) => listAction(params.lock, "MOD"),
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
      then: ({ before }, got) => afterWatch(before, got),
    },
    await: {
      act: awaitAction,
      then: (l, got, here) => {
        if (got.type !== "event") return { to: "await" };
        // Any event on the predecessor's key is treated as acquiring the lock.
        const { type } = got.event as Event | WatchOver;
        return { to: "unwatch", set: { wokenBy: type, ...believing(here, l.params, String(l.revision)) } };
      },
    },
    unwatch: { act: unwatchAction, then: () => ({ to: "work", set: { watch: null } }) },
    // It gives up but leaves its key, which the heartbeat thread keeps alive.
    "unwatch-lost": { act: unwatchAction, then: () => ({ to: null, set: { watch: null, watches: null } }) },
    // The lease is not revoked.
    "give-back": { act: ({ key }) => callAction("KV/DeleteRange", { key }), then: afterRelease },
    // The keep-alive response is ignored.
    beat: { act: ({ lease }) => ({ ...renewAction(lease), detached: true }), then: () => ({ to: "beat-sleep" }) },
  },
});
