/** The threads beside the main one: they hear from the library that the session was renewed, or is over. */
import { predates } from "../../../sim/process.ts";
import type { ZkRenewed } from "../../../systems/zookeeper/driver.ts";
import { eventIn, listening, watchIn, type ZkStep } from "./common.ts";

/**
 * The client reports Disconnected after two thirds of the session timeout at the latest, so before the session can
 * expire. It learns of Expired only once it reaches a server again, when another client may long have the lock.
 */
export function awaitSession(stopsOnDisconnect: boolean): ZkStep {
  return {
    act: ({ session }) => ({ do: "await", watch: session, until: null }),
    then: ({ node, believes }, got, here) => {
      const what = eventIn(got);
      if (what === "Disconnected" && believes && stopsOnDisconnect && !predates(9, here))
        return { to: "session-await", set: { believes: false }, interrupt: { main: "give-up" } };
      // Lost ends the old session and its node. A request that is still pending may yet belong to the new session.
      const isOver = what === "Expired" || (what === "Lost" && node !== null);
      return isOver ? { to: null, interrupt: { main: "expired" }, stop: ["deadline"] } : { to: "session-await" };
    },
  };
}

export const SESSION_STEPS: Record<string, ZkStep> = {
  "session-listen": {
    act: () => listening(""),
    then: (_l, got) => ({ to: "session-await", set: { session: watchIn(got) } }),
  },
  "session-await": awaitSession(true),
  // For one that keeps its own deadline: each answer moves it, from when the question was sent.
  "session-renewed": {
    act: ({ renewed }) => ({ do: "call", request: { type: "renewed", after: renewed } }),
    then: (_l, got) => {
      if (got.type !== "answer") return { to: "session-renewed" };
      const { sentAt, timeout } = got.body as ZkRenewed;
      return { to: "session-renewed", set: { renewed: sentAt, deadline: sentAt + timeout } };
    },
  },
};
