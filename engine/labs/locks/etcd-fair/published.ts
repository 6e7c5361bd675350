/** The fair lock as an article has it (the jetcd demo's way). Each comment marks a mistake. */
import type { Event } from "../../../systems/etcd/core/api/messages.ts";
import type { ResponseOf } from "../../../systems/etcd/core/api/methods.ts";
import type { WatchOver } from "../../../systems/etcd/driver.ts";
import { calling, granting, renewing } from "../../steps/etcd.ts";
import { believing } from "../../steps/work.ts";
import { variantOf } from "../../variant.ts";
import { awaiting, COMMON, gaveBack, granted, listing, putting, queued, unwatching, watching } from "./common.ts";

export const PUBLISHED = variantOf(COMMON, {
  id: "etcd-fair-published",
  steps: {
    grant: {
      act: ({ params }) => granting(params),
      // Without a lease it puts a key that stays.
      then: (l, got) => (got.type === "answer" ? granted(l, got.body) : { to: "put" }),
    },
    put: {
      act: putting,
      // An error is printed and forgotten: its revision stays 0.
      then: (_l, got) => (got.type === "answer" ? queued(got.body) : { to: "read" }),
    },
    read: {
      // No slash behind the name, and an order that a second put changes.
      act: ({ params }) => listing(params.lock, "MOD"),
      then: (l, got, here) => {
        if (got.type !== "answer") return { to: "read" };
        const { kvs } = got.body as ResponseOf<"KV/Range">;
        const [first] = kvs;
        if (first === undefined || first.modRevision === l.revision)
          return { to: "work", set: believing(here, l.params, String(l.revision)) };
        // If it is not in the list, it watches the first.
        const mine = kvs.findIndex(({ key }) => key === l.key);
        return { to: "watch", set: { before: kvs[Math.max(0, mine - 1)]?.key ?? null } };
      },
    },
    watch: {
      // From now on, not from the revision that it has read.
      act: ({ before }) => ({ do: "watch", request: { type: "watch", key: before ?? "", options: {} } }),
      then: ({ before }, got) => watching(before, got),
    },
    await: {
      act: awaiting,
      then: (l, got, here) => {
        if (got.type !== "event") return { to: "await" };
        // Any event of the one before is taken for the lock.
        const { type } = got.event as Event | WatchOver;
        return { to: "unwatch", set: { wokenBy: type, ...believing(here, l.params, String(l.revision)) } };
      },
    },
    unwatch: { act: unwatching, then: () => ({ to: "work", set: { watch: null } }) },
    // It leaves, and its key stays, kept alive by a timer that nobody stops.
    "unwatch-lost": { act: unwatching, then: () => ({ to: null, set: { watch: null, watches: null } }) },
    // The lease is left to run out.
    "give-back": { act: ({ key }) => calling("KV/DeleteRange", { key }), then: gaveBack },
    // Nobody reads the answer.
    beat: { act: ({ lease }) => ({ ...renewing(lease), detached: true }), then: () => ({ to: "beat-sleep" }) },
  },
});
