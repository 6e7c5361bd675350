/** The corrected program under a root that goes when it is idle, as Curator makes it. */
import { believing } from "../../steps/work.ts";
import { variantOf } from "../../variant.ts";
import { asking, findPlace, makeRoot, resultOf } from "./common.ts";
import { FIXED, PLACING } from "./mended.ts";

/** The next root counts from 0 again, so the number of a node is no fencing token. */
export const CONTAINER = variantOf(FIXED, { id: "zookeeper-container", steps: { root: makeRoot("CONTAINER") } });

/** Its token is the id of the transaction that made its node, which only ever grows. */
export const CZXID = variantOf(CONTAINER, {
  id: "zookeeper-czxid",
  steps: {
    children: findPlace({ ...PLACING, first: () => ({ to: "czxid" }) }),
    czxid: asking(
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
