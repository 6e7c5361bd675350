/**
 * Variants of the fixed ZooKeeper lock whose library, like Curator, opens a new session while the old one may be alive.
 */
import type { ZkRenewed } from "../../../systems/zookeeper/driver.ts";
import type { ZkConfig } from "../../../systems/zookeeper/core/client.ts";
import { variantOf } from "../../variant.ts";
import { callStep, failedWith, queuedAs, resultOf } from "./common.ts";
import { findNode, FIXED } from "./mended.ts";

export const TAKES_FOUND = variantOf(FIXED, {
  id: "zookeeper-takes-found",
  library: { givesUp: true } satisfies Partial<ZkConfig>,
});

/** Checks a found node's owner first, because a node of the old session is deleted with that session. */
export const ASKS_OWNER = variantOf(TAKES_FOUND, {
  id: "zookeeper-asks-owner",
  steps: {
    find: findNode((found) => ({ to: "whose", set: { found } })),
    whose: callStep(
      ({ found }) => ({ call: "exists", path: found ?? "", watch: false }),
      (_l, got) =>
        got.type === "answer"
          ? { to: "own", set: { owner: resultOf(got.body).stat?.ephemeralOwner ?? null } }
          : { to: "find" },
    ),
    own: {
      act: () => ({ do: "call", request: { type: "renewed", after: -1 } }),
      then: ({ found, owner }, got) => {
        const isOwn = got.type === "answer" && (got.body as ZkRenewed).session === owner;
        return isOwn ? queuedAs(found) : { to: "clear" };
      },
    },
    clear: callStep(
      ({ found }) => ({ call: "delete", path: found ?? "", version: -1 }),
      (_l, got) => ({ to: got.type === "answer" || failedWith(got, "NoNode") ? "create" : "find" }),
    ),
  },
});
