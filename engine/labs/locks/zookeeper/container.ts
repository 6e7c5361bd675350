/** Variants of the fixed ZooKeeper lock whose root is a container node, as in Curator, and is deleted when empty. */
import { believing } from "../../steps/work.ts";
import { variantOf } from "../../variant.ts";
import { callStep, findPlace, makeRoot, resultOf } from "./common.ts";
import { FIXED, QUEUE_STEP_OPTIONS } from "./mended.ts";

/** A recreated root restarts its sequence at 0, so the sequence number is not a valid fencing token. */
export const CONTAINER = variantOf(FIXED, { id: "zookeeper-container", steps: { root: makeRoot("CONTAINER") } });

/** Uses the node's czxid as the token, which only ever increases. */
export const CZXID = variantOf(CONTAINER, {
  id: "zookeeper-czxid",
  steps: {
    children: findPlace({ ...QUEUE_STEP_OPTIONS, first: () => ({ to: "czxid" }) }),
    czxid: callStep(
      ({ node }) => ({ call: "exists", path: node ?? "", watch: false }),
      ({ params }, got, here) => {
        const stat = got.type === "answer" ? resultOf(got.body).stat : undefined;
        return stat === undefined
          ? { to: "children" }
          : { to: "work", set: believing(here, params, String(stat.czxid)) };
      },
    ),
  },
});
