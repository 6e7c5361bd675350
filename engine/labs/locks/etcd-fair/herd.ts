/**
 * A thundering-herd variant of the fixed fair lock. Each waiter watches the whole prefix, so every change wakes all.
 */
import { prefixEnd } from "../../../systems/etcd/core/api/bytes.ts";
import type { Event } from "../../../systems/etcd/core/api/messages.ts";
import type { WatchOver } from "../../../systems/etcd/driver.ts";
import { variantOf } from "../../variant.ts";
import { awaitAction, unwatchAction, afterWatch } from "./common.ts";
import { findPlace, FIXED, prefixOf, readQueueAction, afterWatchEvent } from "./mended.ts";

export const HERD = variantOf(FIXED, {
  id: "etcd-fair-herd",
  steps: {
    read: {
      act: readQueueAction,
      then: (l, got, here) => {
        const turn = findPlace(l, got, here);
        if (l.watch === null) return turn;
        if (turn.to === "watch") return { to: "await" };
        return turn.to === "work" ? { ...turn, to: "unwatch-first" } : turn;
      },
    },
    watch: {
      act: (l) => {
        const key = prefixOf(l);
        const options = { rangeEnd: prefixEnd(key), startRevision: l.revision + 1 };
        return { do: "watch", request: { type: "watch", key, options } };
      },
      then: (_l, got) => afterWatch("*", got),
    },
    await: {
      act: awaitAction,
      then: (l, got) => {
        const isDelete = got.type === "event" && (got.event as Event | WatchOver).type === "DELETE";
        return isDelete ? { to: "read", set: { wokenBy: "DELETE" } } : afterWatchEvent(l, got);
      },
    },
    "unwatch-first": { act: unwatchAction, then: () => ({ to: "work", set: { watch: null } }) },
  },
});
