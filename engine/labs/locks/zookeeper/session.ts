/** The threads beside the main one: they hear from the library that the session was renewed, or is over. */
import type { ZkRenewed } from "../../../systems/zookeeper/driver.ts";
import { eventIn, listening, watchIn, type ZkStep } from "./common.ts";

export const SESSION_STEPS: Record<string, ZkStep> = {
  "session-listen": {
    act: () => listening(""),
    then: (_l, got) => ({ to: "session-await", set: { session: watchIn(got) } }),
  },
  "session-await": {
    act: ({ session }) => ({ do: "await", watch: session, until: null }),
    then: ({ node }, got) => {
      const what = eventIn(got);
      // Given up: what it has is the old session's. What it only asks for may yet be the new one's.
      const isOver = what === "Expired" || (what === "Lost" && node !== null);
      return isOver ? { to: null, interrupt: { main: "expired" }, stop: ["deadline"] } : { to: "session-await" };
    },
  },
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
