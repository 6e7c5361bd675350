/**
 * A kube-apiserver that serves only Leases. It is stateless apart from requests in flight: each reads from etcd,
 * decides, and writes if the key is unchanged.
 */
import { present } from "../../../base/assert.ts";
import { rngFor } from "../../../base/rng.ts";
import type { ClientFrame, ResponseOf, ServerFrame, UnaryMethod } from "../../etcd/core/api/methods.ts";
import type { ConnectionId, Out } from "../../../bus/process.ts";
import { type ApiFrame, type ApiRequest, type ApiResponse, type Lease, nameIn } from "./api.ts";
import { decide, type Write } from "./registry.ts";
import { leaseIn, readRequest, compareAndSwapRequest, withResourceVersion } from "./storage.ts";

interface PendingRequest {
  readonly connection: ConnectionId;
  readonly stream: number;
  readonly request: ApiRequest;
  /** The pending write; null while the request is still reading. */
  readonly writing: Write | null;
}

export interface ApiServerCheckpoint {
  readonly calls: number;
  readonly open: ReadonlyMap<number, PendingRequest>;
}

export class ApiServer {
  readonly #out: Out;
  readonly #toEtcd: (frame: ClientFrame) => void;
  #calls = 0;
  /** Requests in flight, keyed by the etcd call that each waits for. */
  #open = new Map<number, PendingRequest>();

  constructor(out: Out, toEtcd: (frame: ClientFrame) => void) {
    this.#out = out;
    this.#toEtcd = toEtcd;
  }

  fromClient(connection: ConnectionId, frame: ApiFrame): void {
    if (frame.type !== "http-request") return this.cancelRequests(connection, frame.stream);
    const { stream, request } = frame;
    this.#call({ connection, stream, request, writing: null }, "KV/Range", readRequest(nameIn(request)));
  }

  /**
   * Cancels a request, or all of a connection's if `stream` is null. A write that etcd has proposed is still applied.
   */
  cancelRequests(connection: ConnectionId, stream: number | null): void {
    for (const [call, one] of this.#open) {
      if (one.connection !== connection || one.stream !== (stream ?? one.stream)) continue;
      this.#open.delete(call);
      this.#toEtcd({ type: "cancel", call });
    }
  }

  fromEtcd(frame: ServerFrame): void {
    if (frame.type !== "answer" && frame.type !== "error") return;
    const handling = this.#open.get(frame.call);
    if (handling === undefined) return;
    this.#open.delete(frame.call);
    if (frame.type === "error") return this.#answer(handling, { code: 500, message: frame.error.message });
    if (handling.writing === null) return this.#decide(handling, leaseIn(frame.body as ResponseOf<"KV/Range">));
    const { succeeded, responses, header } = frame.body as ResponseOf<"KV/Txn">;
    if (!succeeded) return this.#decide(handling, leaseIn(present(responses[0]?.responseRange, "what came first")));
    const { code, write } = handling.writing;
    this.#answer(
      handling,
      write === null ? { code } : { code, lease: withResourceVersion(write, header?.revision ?? 0) },
    );
  }

  checkpoint(): ApiServerCheckpoint {
    return { calls: this.#calls, open: new Map(this.#open) };
  }

  restore({ calls, open }: ApiServerCheckpoint): void {
    this.#calls = calls;
    this.#open = new Map(open);
  }

  #decide(handling: PendingRequest, stored: Lease | null): void {
    const decided = decide(handling.request, stored, uidFor(handling));
    if (!("write" in decided)) return this.#answer(handling, decided);
    this.#call(
      { ...handling, writing: decided },
      "KV/Txn",
      compareAndSwapRequest(nameIn(handling.request), stored, decided.write),
    );
  }

  #call(handling: PendingRequest, method: UnaryMethod, body: object): void {
    this.#calls += 1;
    this.#open.set(this.#calls, handling);
    this.#toEtcd({ type: "call", call: this.#calls, method, metadata: { token: null, hasLeader: false }, body });
  }

  #answer({ connection, stream }: PendingRequest, response: ApiResponse): void {
    this.#out.transmit(connection, { type: "http-response", stream, response } satisfies ApiFrame);
  }
}

function uidFor({ connection, stream }: PendingRequest): string {
  const rng = rngFor(stream, connection);
  return "xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx".replaceAll("x", () => rng.below(16).toString(16));
}
