/**
 * The fixed fair lock. Each client puts a leased key under a prefix. Keys queue by create revision, and each waiter
 * watches its predecessor.
 */
import { SECOND } from "../../../base/units.ts";
import type { Bytes } from "../../../systems/etcd/core/api/bytes.ts";
import type { Event } from "../../../systems/etcd/core/api/messages.ts";
import type { ResponseOf } from "../../../systems/etcd/core/api/methods.ts";
import type { WatchOver } from "../../../systems/etcd/driver.ts";
import type { ActionResult, StepContext, StepTransition } from "../../program.ts";
import { grantAction, renewAction, revisionOf, revokeAction } from "../../steps/etcd.ts";
import { believing } from "../../steps/work.ts";
import { variantOf } from "../../variant.ts";
import {
  awaitAction,
  COMMON,
  type FairLocals,
  type FairStep,
  afterRelease,
  afterGrant,
  listAction,
  putAction,
  afterPut,
  unwatchAction,
  afterWatch,
} from "./common.ts";

export const prefixOf = ({ params }: FairLocals): Bytes => `${params.lock}/`;

export const readQueueAction: FairStep["act"] = (l) => listAction(prefixOf(l), "CREATE");

export function findPlace(l: FairLocals, got: ActionResult, here: StepContext): StepTransition<FairLocals> {
  if (got.type !== "answer") return { to: "read" };
  const { header, kvs } = got.body as ResponseOf<"KV/Range">;
  const at = kvs.findIndex(({ key }) => key === l.key);
  const [before, mine] = [kvs[at - 1], kvs[at]];
  if (mine === undefined) return { to: "lost" };
  const readAt = revisionOf(header);
  if (before !== undefined) return { to: "watch", set: { readAt, before: before.key } };
  return { to: "work", set: { readAt, ...believing(here, l.params, String(mine.createRevision)) } };
}

export function afterWatchEvent(_l: FairLocals, got: ActionResult): StepTransition<FairLocals> {
  if (got.type !== "event") return { to: "await" };
  const { type } = got.event as Event | WatchOver;
  return type === "PUT" ? { to: "await" } : { to: "unwatch", set: { watches: null, wokenBy: type } };
}

export const FIXED = variantOf(COMMON, {
  id: "etcd-fair-mended",
  steps: {
    grant: {
      act: ({ params }) => grantAction(params),
      then: (l, got) => (got.type === "answer" ? afterGrant(l, got.body) : { to: "grant" }),
    },
    put: {
      act: putAction,
      then: (_l, got) =>
        got.type === "answer"
          ? afterPut(got.body)
          : { to: "give-back", set: { state: "gave-up", wokenBy: "put failed" } },
    },
    read: { act: readQueueAction, then: findPlace },
    watch: {
      act: ({ before, readAt }) => ({
        do: "watch",
        request: { type: "watch", key: before ?? "", options: { startRevision: readAt + 1, filters: ["NOPUT"] } },
      }),
      then: ({ before }, got) => afterWatch(before, got),
    },
    await: { act: awaitAction, then: afterWatchEvent },
    unwatch: { act: unwatchAction, then: () => ({ to: "read", set: { watch: null } }) },
    "unwatch-lost": { act: unwatchAction, then: () => ({ to: "give-back", set: { watch: null, watches: null } }) },
    "give-back": { act: ({ lease }) => revokeAction(lease), then: afterRelease },
    beat: {
      act: ({ lease }) => renewAction(lease),
      then: (l, got) => {
        if (got.type !== "answer") return { to: "beat-sleep" };
        const { ttl } = got.body as ResponseOf<"Lease/LeaseKeepAlive">;
        const renewal = `TTL ${ttl}`;
        if (ttl <= 0) return { to: null, set: { renewal, believes: false }, interrupt: { main: "lost" } };
        return {
          to: "beat-sleep",
          set: { renewal, renewed: l.beats, deadline: l.params.ownDeadline ? l.beats + ttl * SECOND : null },
        };
      },
    },
  },
});
