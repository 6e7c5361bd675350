/** Commands that hold, drop or duplicate one message. As in TCP, held or lost data blocks the data behind it. */
import type { Micros } from "../../base/units.ts";
import type { CommandRefusal, MessageId } from "../command.ts";
import type { SimContext } from "../context.ts";
import type { Pending, SimProcess } from "../sim-process.ts";
import { unless } from "./checks.ts";
import type { Handlers } from "./entry.ts";

declare module "../command.ts" {
  interface Commands {
    hold: { message: MessageId };
    release: { message: MessageId };
    /**
     * A dropped segment is retransmitted, unless `swallow` is set. That models a proxy that acknowledges the segment
     * and discards it. With `reset`, the segment is lost because its connection breaks, and both ends are told.
     */
    drop: { message: MessageId; swallow?: true; reset?: true };
    duplicate: { message: MessageId };
  }
}

export const MESSAGES = {
  hold: {
    check: ({ message }, sim) =>
      interceptable(message, sim) ?? unless(!sim.traffic.held.has(message), { rule: "message-is-held", message }),
    execute({ message }, { core, traffic }) {
      const event = traffic.message(message);
      traffic.held.set(message, { ...event });
      event.live = false;
      core.emit(event.from, { type: "held", message });
      if (event.kind === "segment") traffic.connections.onHold(event);
    },
  },
  release: {
    check: ({ message }, sim) =>
      interceptable(message, sim) ?? unless(sim.traffic.held.has(message), { rule: "message-not-held", message }),
    execute({ message }, sim) {
      const { traffic } = sim;
      const event = traffic.message(message);
      traffic.held.delete(message);
      if (event.kind === "segment") traffic.connections.onRelease(event);
      else traffic.release(event, arrival(event, sim));
    },
  },
  drop: {
    check: ({ message }, sim) => interceptable(message, sim),
    execute({ message, swallow, reset }, { traffic }) {
      const event = traffic.message(message);
      traffic.drop(message, swallow === true || reset === true);
      if (reset && event.kind === "segment") traffic.connections.resetAt(event);
    },
  },
  duplicate: {
    check: ({ message }, sim) =>
      interceptable(message, sim) ??
      unless(sim.traffic.message(message).kind === "datagram", { rule: "message-on-connection", message }),
    execute({ message }, sim) {
      const event = sim.traffic.message(message);
      sim.traffic.datagram(event.from as SimProcess, event.target, event.body, arrival(event, sim), null, message);
    },
  },
} as const satisfies Partial<Handlers>;

/** Checks that the message can be intercepted. On a connection, only data segments can. */
function interceptable(message: MessageId, { traffic }: SimContext): CommandRefusal | null {
  const state = traffic.messageState(message);
  if (state === "gone") return { rule: "no-such-message", message };
  return unless(state !== "on-connection", { rule: "message-on-connection", message });
}

/** The arrival time of the message if it were sent now. */
function arrival({ from, target: proc }: Pending, { core, traffic }: SimContext): Micros {
  return core.now + traffic.link(from as SimProcess, proc).latency();
}
