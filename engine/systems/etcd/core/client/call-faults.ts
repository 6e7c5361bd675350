/**
 * A relay's faults on single calls. A delayed request holds back only what follows it in its own call, such as its
 * cancellation or the next messages of a stream. The other calls of the connection overtake it, as they would behind a
 * proxy.
 */
import type { AnyMethod, ClientFrame } from "../api/methods.ts";

/** One delayed request and the frames behind it. */
interface Delayed {
  readonly connection: number;
  readonly call: number;
  /** Null until the request has been sent. */
  method: AnyMethod | null;
  readonly frames: ClientFrame[];
}

export interface CallFaultsState {
  /** Oldest first. */
  readonly delayed: readonly Delayed[];
  /** The calls whose next response is lost, as "connection/call". */
  readonly drops: readonly string[];
}

export class CallFaults {
  #delayed: Delayed[];
  readonly #drops: Set<string>;

  constructor({ delayed, drops }: CallFaultsState = { delayed: [], drops: [] }) {
    this.#delayed = delayed.map(copyOf);
    this.#drops = new Set(drops);
  }

  delay(connection: number, call: number): void {
    this.#delayed.push({ connection, call, method: null, frames: [] });
  }

  dropReply(connection: number, call: number): void {
    this.#drops.add(`${connection}/${call}`);
  }

  /** Returns whether a delay was waiting for this request. */
  onRequest(connection: number, call: number, method: AnyMethod): boolean {
    const delayed = this.#latest(connection, call);
    if (delayed?.method !== null) return false;
    delayed.method = method;
    return true;
  }

  /** Keeps the frame if its call is delayed, and returns whether it did. */
  holds(connection: number, frame: ClientFrame): boolean {
    const delayed = frame.type === "ping" ? undefined : this.#latest(connection, frame.call);
    delayed?.frames.push(frame);
    return delayed !== undefined;
  }

  /** Ends the call's oldest delay. */
  takeDelayed(connection: number, call: number): Delayed | undefined {
    const index = this.#delayed.findIndex((one) => one.connection === connection && one.call === call);
    return index < 0 ? undefined : this.#delayed.splice(index, 1)[0];
  }

  /** Returns whether the response that has arrived for this call is to be lost. */
  takeDrop(connection: number, call: number): boolean {
    return this.#drops.size > 0 && this.#drops.delete(`${connection}/${call}`);
  }

  onClose(connection: number): void {
    this.#delayed = this.#delayed.filter((one) => one.connection !== connection);
    for (const id of this.#drops) if (id.startsWith(`${connection}/`)) this.#drops.delete(id);
  }

  state(): CallFaultsState {
    return { delayed: this.#delayed.map(copyOf), drops: [...this.#drops] };
  }

  #latest(connection: number, call: number): Delayed | undefined {
    return this.#delayed.findLast((one) => one.connection === connection && one.call === call);
  }
}

function copyOf(delayed: Delayed): Delayed {
  return { ...delayed, frames: [...delayed.frames] };
}
