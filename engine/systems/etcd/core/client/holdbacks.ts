/**
 * A relay's faults that hold frames back until they end: the replies to one call, or everything on the connections of
 * one worker. Nothing is lost, as when a partition heals before TCP gives up.
 */
import type { LeaseId } from "../api/ids.ts";
import type { ClientFrame, ServerFrame } from "../api/methods.ts";

export interface Holdback {
  /** The connection that the fault was aimed at. It identifies the fault. */
  readonly connection: number;
  /** The call whose replies are held back. Null if `connections` are isolated. */
  readonly call: number | null;
  readonly connections: readonly number[];
  /** Requests that name one of these are held back. If `call` is null, their connection is isolated from then on. */
  readonly leases: readonly string[];
  readonly requests: readonly (readonly [connection: number, frame: ClientFrame])[];
  readonly replies: readonly (readonly [connection: number, frame: ServerFrame])[];
}

export class Holdbacks {
  all: readonly Holdback[];

  constructor(all: readonly Holdback[] = []) {
    this.all = all;
  }

  begin(fault: Omit<Holdback, "requests" | "replies">): void {
    this.all = [...this.all, { ...fault, requests: [], replies: [] }];
  }

  /** Ends the connection's oldest fault. */
  end(connection: number): Holdback | undefined {
    const ended = this.all.find((one) => one.connection === connection);
    this.all = this.all.filter((one) => one !== ended);
    return ended;
  }

  #onLeaseNamed(connection: number, lease: LeaseId | null): void {
    this.#change(
      (one) =>
        one.call === null && lease !== null && one.leases.includes(lease) && !one.connections.includes(connection),
      (one) => ({ connections: [...one.connections, connection] }),
    );
  }

  /** Keeps the frame if its connection or its lease is isolated, and returns whether it did. */
  holdsRequest(connection: number, frame: ClientFrame, lease: LeaseId | null): boolean {
    this.#onLeaseNamed(connection, lease);
    return this.#change(
      (one) => one.connections.includes(connection) || (lease !== null && one.leases.includes(lease)),
      (one) => ({ requests: [...one.requests, [connection, frame]] }),
    );
  }

  holdsReply(connection: number, frame: ServerFrame): boolean {
    return this.#change(
      (one) =>
        one.connections.includes(connection) ||
        (one.connection === connection && "call" in frame && one.call === frame.call),
      (one) => ({ replies: [...one.replies, [connection, frame]] }),
    );
  }

  #change(applies: (one: Holdback) => boolean, changed: (one: Holdback) => Partial<Holdback>): boolean {
    const found = this.all.find(applies);
    if (found !== undefined) this.all = this.all.map((one) => (one === found ? { ...one, ...changed(one) } : one));
    return found !== undefined;
  }
}
