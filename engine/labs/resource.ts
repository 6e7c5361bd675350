/**
 * The shared resource that the lock protects: a register that any client can read and write. Without fencing it serves
 * every request. With fencing it rejects a token smaller than the greatest it has seen. Tokens are compared as numbers,
 * and a request without a token is always served.
 */
import type { ProcessId } from "../bus/command.ts";
import type { ConnectionId, Env, Process, ProcessInput } from "../bus/process.ts";
import type { WriteRequest } from "../trace/lab-view.ts";
import type { ResourceEvent } from "./events.ts";

export interface ResourceConfig {
  readonly fenced: boolean;
  readonly fencedReads?: boolean;
}

export interface ReadRequest {
  readonly type: "resource-read";
  readonly n: number;
  readonly token: string | null;
}

export type ResourceRequest = WriteRequest | ReadRequest;

export interface WriteAnswer {
  readonly type: "resource-answer";
  readonly n: number;
  readonly taken: boolean;
  readonly greatest: string | null;
  /** In the answer to a read. */
  readonly value?: string;
}

interface State extends ResourceConfig {
  readonly value: string | null;
  readonly greatest: string | null;
  readonly peers: ReadonlyMap<ConnectionId, ProcessId>;
}

export class Resource implements Process {
  readonly #env: Env;
  readonly #emit: ((event: ResourceEvent) => void) | null;
  #state: State;

  constructor(config: ResourceConfig, env: Env) {
    this.#env = env;
    this.#emit = env.out.emit;
    this.#state = { ...config, value: null, greatest: null, peers: new Map() };
  }

  step(input: ProcessInput): void {
    switch (input.type) {
      case "accepted":
        return this.#onConnect(input.connection, input.from);
      case "closed":
        return this.#onClose(input.connection);
      case "received": {
        const request = input.data as ResourceRequest;
        return request.type === "resource-read"
          ? this.#read(input.connection, request)
          : this.#write(input.connection, request);
      }
      case "asked":
        if (input.ask.type === "fence") this.#fence(input.ask.on, input.ask.reads === true);
        return;
      default:
        return;
    }
  }

  flush(): void {}

  checkpoint(): unknown {
    return this.#state;
  }

  restore(checkpoint: unknown): void {
    this.#state = checkpoint as State;
  }

  #onConnect(connection: ConnectionId, from: ProcessId): void {
    this.#state = { ...this.#state, peers: new Map(this.#state.peers).set(connection, from) };
  }

  #onClose(connection: ConnectionId): void {
    const peers = new Map(this.#state.peers);
    peers.delete(connection);
    this.#state = { ...this.#state, peers };
  }

  #fence(on: boolean, reads: boolean): void {
    this.#state = { ...this.#state, fenced: on, fencedReads: reads };
    this.#emit?.({ type: "resource-fence", on, ...(reads && { reads }) });
  }

  /** A fenced read shows its token to the resource, so that no earlier holder can write between it and the write. */
  #read(connection: ConnectionId, { n, token }: ReadRequest): void {
    const { fenced, fencedReads, greatest, peers } = this.#state;
    const [client, value] = [peers.get(connection), this.#state.value ?? "0"];
    if (client === undefined) return;
    const isChecked = fenced && fencedReads === true && token !== null;
    const taken = !(isChecked && isSmaller(token, greatest));
    if (isChecked && taken) this.#state = { ...this.#state, greatest: token };
    this.#emit?.({ type: "resource-read", client, value: taken ? value : null, token, greatest: this.#state.greatest });
    const answer: WriteAnswer = { type: "resource-answer", n, taken, greatest: this.#state.greatest, value };
    this.#env.out.transmit(connection, answer);
  }

  #write(connection: ConnectionId, { n, value, token }: WriteRequest): void {
    const { fenced, greatest, peers } = this.#state;
    const client = peers.get(connection);
    if (client === undefined) return;
    const taken = !(fenced && token !== null && isSmaller(token, greatest));
    if (taken) {
      const seen = token !== null && !isSmaller(token, greatest) ? token : greatest;
      this.#state = { ...this.#state, value, greatest: seen };
      this.#emit?.({ type: "resource-wrote", client, value, token });
    } else this.#emit?.({ type: "resource-refused", client, value, token: token ?? "", greatest: greatest ?? "" });
    const answer: WriteAnswer = { type: "resource-answer", n, taken, greatest: this.#state.greatest };
    this.#env.out.transmit(connection, answer);
  }
}

export function isSmaller(token: string, than: string | null): boolean {
  return than !== null && Number(token) < Number(than);
}
