/**
 * A control plane node in kubeadm's stacked topology: an API server and the etcd member that it reaches over loopback.
 * Client connections go to the API server and all other input to the member. A fault affects both.
 */
import type { ProcessId } from "../../bus/command.ts";
import type { ConnectionId, Env, Out, Process, ProcessInput, Stamp } from "../../bus/process.ts";
import { type EtcdProcessConfig, MEMBER } from "../etcd/cluster.ts";
import type { ServerFrame } from "../etcd/core/api/methods.ts";
import { ApiServer, type ApiServerCheckpoint } from "./core/api-server.ts";
import type { ApiFrame } from "./core/api.ts";

interface ControlPlaneCheckpoint {
  readonly member: unknown;
  readonly api: ApiServerCheckpoint;
  readonly loopback: ConnectionId;
}

export class ControlPlaneNode implements Process {
  readonly #id: ProcessId;
  readonly #member: Process;
  readonly #api: ApiServer;
  #loopback: ConnectionId = "";
  /** Messages on the loopback connection. It has no latency, so both queues are empty after a flush. */
  readonly #toEtcd: ProcessInput[] = [];
  readonly #fromEtcd: ServerFrame[] = [];

  constructor(config: EtcdProcessConfig, env: Env) {
    const { id, out } = env;
    this.#id = id;
    this.#member = MEMBER.make(config, { ...env, out: captureResponses(this.#fromEtcd, out) });
    this.#api = new ApiServer(out, (data) => this.#toEtcd.push({ type: "received", connection: this.#loopback, data }));
  }

  step(input: ProcessInput, stamp: Stamp): void {
    if (input.type === "received") this.#api.fromClient(input.connection, input.data as ApiFrame);
    else if (input.type === "closed") this.#api.cancelRequests(input.connection, null);
    else if (input.type !== "accepted") this.#member.step(input, stamp);
    if (input.type !== "boot") return;
    this.#loopback = `${this.#id}/${input.incarnation}/apiserver`;
    this.#toEtcd.push({ type: "accepted", connection: this.#loopback, from: this.#id });
  }

  flush(stamp: Stamp): void {
    do {
      for (const input of this.#toEtcd.splice(0)) this.#member.step(input, stamp);
      this.#member.flush(stamp);
      for (const frame of this.#fromEtcd.splice(0)) this.#api.fromEtcd(frame);
    } while (this.#toEtcd.length > 0);
  }

  checkpoint(): ControlPlaneCheckpoint {
    return { member: this.#member.checkpoint(), api: this.#api.checkpoint(), loopback: this.#loopback };
  }

  restore(checkpoint: unknown): void {
    const { member, api, loopback } = checkpoint as ControlPlaneCheckpoint;
    this.#member.restore(member);
    this.#api.restore(api);
    this.#loopback = loopback;
  }
}

/** Captures the member's responses. Its only connection is the loopback, which the simulated network does not model. */
function captureResponses(frames: ServerFrame[], out: Out): Out {
  return {
    send: out.send.bind(out),
    wake: out.wake.bind(out),
    append: out.append.bind(out),
    truncate: out.truncate.bind(out),
    remove: out.remove.bind(out),
    sync: out.sync.bind(out),
    open: out.open.bind(out),
    emit: out.emit,
    transmit: (_, data) => void frames.push(data as ServerFrame),
    close: () => undefined,
  };
}
