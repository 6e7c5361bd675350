/** The fixed ZooKeeper lock. Like Curator, it puts a guid in the node's name and watches with getData. */
import type { ZkRequest } from "../../../systems/zookeeper/driver.ts";
import { findByGuid, lockPath, watchFor, ZK_ROOT } from "../../../systems/zookeeper/core/recipes.ts";
import type { StepTransition } from "../../program.ts";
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
  type QueueStepOptions,
  queuedAs,
  resultOf,
  unwatchAction,
  watchIn,
  type ZkLocals,
  type ZkStep,
} from "./common.ts";
import { SESSION_STEPS } from "./session.ts";

export const CREATE: ZkStep = callStep(
  ({ params, guid }, here) => createCall(lockPath(ZK_ROOT, params.lock, guid), here),
  (_l, got) => {
    if (got.type === "answer") return queuedAs(resultOf(got.body).path);
    // Unless the root is gone, the create may have succeeded despite the error.
    return { to: failedWith(got, "NoNode") ? "root" : "find" };
  },
);

/** Searches by guid for the node of a create that got no response. */
export function findNode(found: (node: string) => StepTransition<ZkLocals>): ZkStep {
  return callStep(
    () => ({ call: "getChildren", path: ZK_ROOT, watch: false }),
    ({ guid }, got) => {
      if (got.type !== "answer") return { to: failedWith(got, "NoNode") ? "root" : "find" };
      const name = findByGuid(resultOf(got.body).children ?? [], guid);
      return name === null ? { to: "create" } : found(`${ZK_ROOT}/${name}`);
    },
  );
}

export const QUEUE_STEP_OPTIONS: QueueStepOptions = {
  order: "serial",
  watch: false,
  first: startWork,
  behind: (before) => ({ to: "listen", set: { before } }),
};

/** Waits for a watch event, ignoring Disconnected. */
export function awaitEvent(woken: (wokenBy: string) => StepTransition<ZkLocals>): ZkStep {
  return {
    act: ({ watch }) => ({ do: "await", watch, until: null }),
    then: (_l, got) => {
      const wokenBy = eventIn(got);
      if (wokenBy === "Expired") return { to: "expired", set: { wokenBy } };
      return wokenBy === "Disconnected" ? { to: "await" } : woken(wokenBy);
    },
  };
}

export const FIXED = variantOf(COMMON, {
  id: "zookeeper-mended",
  threads: { main: "begin", session: "session-listen", deadline: "session-renewed" },
  gaveUp: "give-up",
  steps: {
    begin: {
      act: () => ({ do: "decide" }),
      then: ({ params }, _got, here) => ({
        ...startAcquiring(here),
        ...(params.knowsRoot && { to: "create" }),
        start: params.ownDeadline ? ["session", "deadline"] : ["session"],
      }),
    },
    create: CREATE,
    find: findNode(queuedAs),
    children: findPlace(QUEUE_STEP_OPTIONS),
    listen: {
      act: ({ before }) => watchAction(before ?? ""),
      then: ({ before }, got) => ({ to: "look", set: { watch: watchIn(got), watches: before } }),
    },
    look: callStep(
      ({ before }) => watchFor({ type: "waiter", predecessor: before ?? "", ahead: 1 }, ZK_ROOT, "predecessor"),
      ({ before }, got) =>
        got.type === "answer"
          ? { to: "await", set: { state: "waiting", watches: before } }
          : { to: "unlisten", set: { watches: null } },
    ),
    await: awaitEvent((wokenBy) => ({ to: "unlisten", set: { wokenBy, watches: null } })),
    unlisten: { act: unwatchAction, then: () => ({ to: "children" }) },
    ...workSteps<ZkLocals, ZkRequest>({ done: "delete", lost: "give-up" }),
    "give-up": {
      act: () => ({ do: "decide" }),
      // If the client knows of no node, closing the session is the only way to delete one.
      then: ({ node }) => ({
        to: node === null ? "close" : "delete",
        set: { state: "gave-up", believes: false, watches: null },
      }),
    },
    ...SESSION_STEPS,
  },
});
