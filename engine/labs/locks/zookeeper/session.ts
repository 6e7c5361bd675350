/** The background threads of the ZooKeeper lock, which handle session renewals and session loss. */
import { engineRules, predates } from "../../../bus/engine-rules.ts";
import type { ZkRenewed } from "../../../systems/zookeeper/driver.ts";
import { eventIn, watchAction, watchIn, type ZkStep } from "./common.ts";

const RULES = engineRules({
  /** A holder with that option gives up as soon as it is disconnected. */
  stopsOnDisconnect: 9,
});

/**
 * The client reports Disconnected after two thirds of the session timeout at the latest, so before the session can
 * expire. It learns of Expired only once it reaches a server again, when another client may long have the lock.
 */
export function awaitSession(stopsOnDisconnect: boolean): ZkStep {
  return {
    act: ({ session }) => ({ do: "await", watch: session, until: null }),
    then: ({ node, believes }, got, here) => {
      const what = eventIn(got);
      if (what === "Disconnected" && believes && stopsOnDisconnect && !predates(RULES.stopsOnDisconnect, here))
        return { to: "session-await", set: { believes: false }, interrupt: { main: "give-up" } };
      // Lost ends the old session and its node. A request that is still pending may yet belong to the new session.
      const isOver = what === "Expired" || (what === "Lost" && node !== null);
      return isOver ? { to: null, interrupt: { main: "expired" }, stop: ["deadline"] } : { to: "session-await" };
    },
  };
}

export const SESSION_STEPS: Record<string, ZkStep> = {
  "session-listen": {
    act: () => watchAction(""),
    then: (_l, got) => ({ to: "session-await", set: { session: watchIn(got) } }),
  },
  "session-await": awaitSession(true),
  // With `ownDeadline`, each response moves the deadline to one session timeout after its request was sent.
  "session-renewed": {
    act: ({ renewed }) => ({ do: "call", request: { type: "renewed", after: renewed } }),
    then: (_l, got) => {
      if (got.type !== "answer") return { to: "session-renewed" };
      const { sentAt, timeout } = got.body as ZkRenewed;
      return { to: "session-renewed", set: { renewed: sentAt, deadline: sentAt + timeout } };
    },
  },
};
