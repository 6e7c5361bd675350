/** The ZooKeeper lock as published in an article. Each comment below marks a bug. */
import type { ZkRequest } from "../../../systems/zookeeper/driver.ts";
import { lockPath, ZK_ROOT } from "../../../systems/zookeeper/core/recipes.ts";
import { workSteps } from "../../steps/work.ts";
import { variantOf } from "../../variant.ts";
import {
  callStep,
  startAcquiring,
  COMMON,
  createCall,
  eventIn,
  failedWith,
  findPlace,
  watchAction,
  startWork,
  queuedAs,
  resultOf,
  unwatchAction,
  watchIn,
  type ZkLocals,
} from "./common.ts";

export const PUBLISHED = variantOf(COMMON, {
  id: "zookeeper-published",
  steps: {
    begin: { act: () => ({ do: "decide" }), then: (_l, _got, here) => startAcquiring(here) },
    create: callStep(
      ({ params }, here) => createCall(lockPath(ZK_ROOT, params.lock), here),
      // Without a response it creates another node, although the first may exist.
      (_l, got) => (got.type === "answer" ? queuedAs(resultOf(got.body).path) : { to: "create" }),
    ),
    children: findPlace({
      order: "serial",
      watch: false,
      first: startWork,
      behind: (before) => ({ to: "look", set: { before } }),
    }),
    look: callStep(
      ({ before }) => ({ call: "exists", path: before ?? "", watch: true }),
      (l, got, here) => {
        if (got.type === "answer") return { to: "listen", set: { state: "waiting", watches: l.before } };
        // A missing predecessor is treated as acquiring the lock.
        return failedWith(got, "NoNode") ? startWork(l, here) : { to: "look" };
      },
    ),
    // Bug: the client starts to listen after the watch is set, so it misses an earlier event. The timeout starts here.
    listen: {
      act: ({ before }) => watchAction(before ?? ""),
      then: ({ before }, got, { mono }) => ({
        to: "await",
        set: { watch: watchIn(got), watches: before, since: mono },
      }),
    },
    await: {
      act: ({ watch, since, params: { limit } }) => ({
        do: "await",
        watch,
        until: limit === null ? null : since + limit,
      }),
      // Any event, and even a timeout, is treated as acquiring the lock.
      then: (l, got, here) => ({ to: "unlisten", set: { wokenBy: eventIn(got), ...startWork(l, here).set } }),
    },
    unlisten: { act: unwatchAction, then: () => ({ to: "work" }) },
    ...workSteps<ZkLocals, ZkRequest>({ done: "delete", lost: "delete" }),
  },
});
