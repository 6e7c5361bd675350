/** Records the writes and reads of a register's clients. It reads the trace, because the view keeps only the latest. */
import type { Micros } from "../../base/units.ts";
import type { TraceEvent } from "../../sim/events.ts";
import type { RegisterCall, Replay } from "../replay.ts";

export class CallsRecorder {
  readonly #calls = new Map<string, RegisterCall>();

  /** @param at the event's time on the story's clock */
  add({ process, event }: TraceEvent, at: Micros): void {
    const update = (does: RegisterCall["does"], request: number, change: Partial<RegisterCall>): void => {
      const key = `${process} ${does} ${request}`;
      const call = this.#calls.get(key);
      if (call?.outcome === "pending") this.#calls.set(key, { ...call, ...change, to: at });
    };
    switch (event.type) {
      case "write-asked":
      case "read-asked": {
        const [does, value] =
          event.type === "write-asked" ? (["write", event.value] as const) : (["read", null] as const);
        const call: RegisterCall = { from: at, to: at, does, member: event.member, value, outcome: "pending" };
        this.#calls.set(`${process} ${does} ${event.request}`, call);
        return;
      }
      case "request-sent":
        update("read", event.request, { member: event.member });
        return update("write", event.request, { member: event.member });
      case "write-done":
        return update("write", event.request, { outcome: "done" });
      case "write-refused":
        return update("write", event.request, { outcome: "refused" });
      case "write-unknown":
        return update("write", event.request, { outcome: "unknown" });
      case "read-done":
        return update("read", event.request, { outcome: "done", value: event.value });
      case "read-refused":
        return update("read", event.request, { outcome: "refused" });
      case "read-unknown":
        return update("read", event.request, { outcome: "unknown" });
      default:
    }
  }

  /** A pending call lasts until `end`. */
  replay(end: Micros): Pick<Replay, "calls"> {
    const calls = Array.from(this.#calls.values(), (call) =>
      call.outcome === "pending" ? { ...call, to: end } : call,
    );
    return calls.length === 0 ? {} : { calls };
  }
}
