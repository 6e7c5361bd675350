/** Finds the message that a fault names among those sent in the current round. */
import type { MessageMatch } from "../labs/case.ts";
import type { MessageId, ProcessId } from "../bus/command.ts";
import type { TraceEvent } from "../bus/events.ts";
import type { System } from "../systems/contract/system.ts";

interface SentMessage {
  readonly message: MessageId;
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly name: string;
  /** The same for a request and its response. */
  readonly call: string;
}

export class SentMessages {
  readonly #callIn: System["callIn"];
  /** The latest request of each call, which also names the responses on a stream. */
  readonly #requests = new Map<string, string>();
  #round: SentMessage[] = [];

  constructor(callIn: System["callIn"]) {
    this.#callIn = callIn;
  }

  add({ process: from, event }: TraceEvent): void {
    if (event.type !== "sent" || from === null || event.segment?.part !== "data") return;
    const { connection, data } = event.segment;
    const { name, number } = this.#callIn(data);
    const call = `${connection}#${number}`;
    this.#round.push({ message: event.message, from, to: event.to, name, call });
    // A connection is named after the process that opened it.
    if (connection.startsWith(`${from}/`)) this.#requests.set(call, name);
  }

  /** Each message is returned at most once, so two equal faults affect two messages. */
  take({ from, request, answer = false }: MessageMatch): MessageId | null {
    const index = this.#round.findIndex((sent) =>
      answer
        ? sent.to === from && this.#requests.get(sent.call)?.includes(request)
        : sent.from === from && sent.name.includes(request),
    );
    return index < 0 ? null : (this.#round.splice(index, 1)[0]?.message ?? null);
  }

  endRound(): void {
    if (this.#round.length > 0) this.#round = [];
  }
}
