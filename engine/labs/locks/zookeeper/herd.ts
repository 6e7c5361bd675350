/** A thundering-herd variant of the fixed ZooKeeper lock. Each waiter watches the root, so every change wakes all. */
import { ZK_ROOT } from "../../../systems/zookeeper/core/recipes.ts";
import { redirectStep, variantOf } from "../../variant.ts";
import { findPlace, watchAction, queuedAs, watchIn } from "./common.ts";
import { awaitEvent, CREATE, findNode, FIXED, QUEUE_STEP_OPTIONS } from "./mended.ts";

export const HERD = variantOf(FIXED, {
  id: "zookeeper-herd",
  without: ["look", "unlisten"],
  steps: {
    create: redirectStep(CREATE, "children", "listen"),
    find: redirectStep(findNode(queuedAs), "children", "listen"),
    listen: {
      act: () => watchAction(ZK_ROOT),
      then: (_l, got) => ({ to: "children", set: { watch: watchIn(got), watches: "*" } }),
    },
    children: findPlace({
      ...QUEUE_STEP_OPTIONS,
      watch: true,
      behind: () => ({ to: "await", set: { state: "waiting", watches: "*" } }),
    }),
    // It rereads the children at once, which also sets the watch again.
    await: awaitEvent((wokenBy) => ({ to: "children", set: { wokenBy } })),
  },
});
