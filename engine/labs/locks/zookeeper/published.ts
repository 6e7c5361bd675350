/** The lock by ephemeral sequential nodes as an article has it. Each comment marks a mistake. */
import type { ZkRequest } from "../../../systems/zookeeper/driver.ts";
import { lockPath, ZK_ROOT } from "../../../systems/zookeeper/core/recipes.ts";
import { workSteps } from "../../steps/work.ts";
import { variantOf } from "../../variant.ts";
import {
  asking,
  begun,
  COMMON,
  creation,
  eventIn,
  failedWith,
  findPlace,
  listening,
  owns,
  queuedAs,
  resultOf,
  unlistening,
  watchIn,
  type Zk,
} from "./common.ts";

export const PUBLISHED = variantOf(COMMON, {
  id: "zookeeper-published",
  steps: {
    begin: { act: () => ({ do: "decide" }), then: (_l, _got, here) => begun(here) },
    create: asking(
      ({ params }, here) => creation(lockPath(ZK_ROOT, params.lock), here),
      // Without an answer it makes another node, though the first may be there.
      (_l, got) => (got.type === "answer" ? queuedAs(resultOf(got.body).path) : { to: "create" }),
    ),
    children: findPlace({
      order: "serial",
      watch: false,
      first: owns,
      behind: (before) => ({ to: "look", set: { before } }),
    }),
    look: asking(
      ({ before }) => ({ call: "exists", path: before ?? "", watch: true }),
      (l, got, here) => {
        if (got.type === "answer") return { to: "listen", set: { state: "waiting", watches: l.before } };
        // Gone means mine.
        return failedWith(got, "NoNode") ? owns(l, here) : { to: "look" };
      },
    ),
    // The latch comes after the watch, and its limit only begins here.
    listen: {
      act: ({ before }) => listening(before ?? ""),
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
      // Any event will do, and so will none.
      then: (l, got, here) => ({ to: "unlisten", set: { wokenBy: eventIn(got), ...owns(l, here).set } }),
    },
    unlisten: { act: unlistening, then: () => ({ to: "work" }) },
    ...workSteps<Zk, ZkRequest>({ done: "delete", lost: "delete" }),
  },
});
