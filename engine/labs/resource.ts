/**
 * The shared resource that the lock protects: a register that any client can write. Without fencing it accepts every
 * write. With fencing it rejects a token smaller than the greatest it has seen. Tokens are compared as numbers, and a
 * write without a token is always accepted.
 */
import type { ProcessId } from "../sim/command.ts";
import type { ConnectionId, Env, Process, ProcessInput } from "../sim/process.ts";
import type { ResourceEvent } from "./events.ts";

export interface ResourceConfig {
  readonly fenced: boolean;
}

export interface WriteRequest {
  readonly type: "resource-write";
  readonly n: number;
  readonly value: string;
  readonly token: string | null;
}

export interface WriteAnswer {
  readonly type: "resource-answer";
  readonly n: number;
  readonly taken: boolean;
  readonly greatest: string | null;
}

interface State {
  readonly fenced: boolean;
  readonly value: string | null;
  readonly greatest: string | null;
  readonly peers: ReadonlyMap<ConnectionId, ProcessId>;
}

export class Resource implements Process {
  readonly #env: Env;
  readonly #emit: ((event: ResourceEvent) => void) | null;
  #state: State;

  constructor({ fenced }: ResourceConfig, env: Env) {
    this.#env = env;
    this.#emit = env.out.emit;
    this.#state = { fenced, value: null, greatest: null, peers: new Map() };
  }

  step(input: ProcessInput): void {
    switch (input.type) {
      case "accepted":
        return this.#onConnect(input.connection, input.from);
      case "closed":
        return this.#onClose(input.connection);
      case "received":
        return this.#write(input.connection, input.data as WriteRequest);
      case "asked":
        if (input.ask.type === "fence") this.#fence(input.ask.on);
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

  #fence(on: boolean): void {
    this.#state = { ...this.#state, fenced: on };
    this.#emit?.({ type: "resource-fence", on });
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
