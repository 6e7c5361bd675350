/**
 * One connection of the register's client, with its queue. It is a state machine over plain data, so that it can be
 * stepped, checkpointed and displayed. Its steps are:
 *
 * - idle: wait for a queued request, then connect.
 * - connect: open a connection to the requested member, or the last one used. Then send, or back off if refused.
 * - send: transmit the request, then await.
 * - await: wait for the response. After a timeout or reset the outcome is unknown, since the request may still apply.
 * - back-off: wait briefly, then connect to the next member.
 *
 * A write that was sent is never retried, because it could apply twice. etcd's clientv3 likewise retries only writes
 * that were certainly not sent.
 */
import { assert, unreachable } from "../base/assert.ts";
import type { Rng } from "../base/rng.ts";
import { type Micros, MS } from "../base/units.ts";
import type { Reason } from "../raft/events.ts";
import type { ProcessId } from "../bus/command.ts";
import type { ConnectionId, Out } from "../bus/process.ts";
import type { Response } from "./protocol.ts";
import type { RegisterAnswer, RegisterRequest } from "./register.ts";
import type { ClientEvent, ClientReason, ClientStep } from "./client-events.ts";

export interface ClientConfig {
  readonly members: readonly ProcessId[];
  /** Applies separately to connecting and to waiting for the response. */
  readonly timeout: Micros;
}

export interface Task {
  readonly request: number;
  readonly body: RegisterRequest;
  /** The member to use, or null for any. */
  readonly member: ProcessId | null;
  /** Number of members that have refused the connection. */
  readonly tried: number;
  readonly concurrent?: true;
  /** For a concurrent request that has been sent behind the first task: when it times out. */
  readonly deadline?: Micros;
}

export interface ChannelState {
  /** The member that this channel's `immediate` requests name, or null for any. The default channel has no target. */
  readonly target?: ProcessId | null;
  step: ClientStep;
  /** Unless the client is idle, the first task is in progress. */
  queue: Task[];
  connection: { readonly id: ConnectionId; readonly member: ProcessId; readonly open: boolean } | null;
  /** The position in `members` of the member to try next. */
  next: number;
  deadline: Micros | null;
}

/** The parts of the client that its channels share. */
export interface ChannelHost {
  readonly config: ClientConfig;
  readonly out: Out;
  /** The `awake` time of the current input. */
  now(): Micros;
  rng(): Rng;
  newConnectionId(): ConnectionId;
  onStep(state: ChannelState): void;
  onDeadlineChange(): void;
}

const QUEUE_MAX = 100;
const BACK_OFF_MIN: Micros = 20 * MS;
const BACK_OFF_MAX: Micros = 60 * MS;

export class ClientChannel {
  readonly state: ChannelState;
  readonly #host: ChannelHost;
  readonly #out: Out;
  readonly #emit: ((event: ClientEvent) => void) | null;

  constructor(host: ChannelHost, state: ChannelState) {
    this.state = { ...state, queue: [...state.queue] };
    this.#host = host;
    this.#out = host.out;
    this.#emit = host.out.emit;
  }

  /** Whether the task would have to wait until an earlier request has ended. */
  wouldDelay(task: Task): boolean {
    const { step, queue } = this.state;
    return step !== "idle" && ![...queue.slice(1), task].every((one) => this.#canJoin(one));
  }

  enqueue(task: Task): void {
    const { step, queue } = this.state;
    if (queue.length >= QUEUE_MAX)
      return this.#emitFailure(task, "refused", { rule: "too-many-requests", limit: QUEUE_MAX });
    queue.push(task);
    if (step === "idle") this.#connect();
    else if (step === "await") this.#sendConcurrent();
  }

  onConnected(): void {
    if (this.state.step !== "connect") return;
    this.state.connection = { ...this.#connection(), open: true };
    this.#send();
  }

  #canJoin({ concurrent, member }: Task): boolean {
    return concurrent === true && (member === null || member === this.state.connection?.member);
  }

  /** Sends the concurrent requests that directly follow the first task, on its connection. */
  #sendConcurrent(): void {
    const { queue } = this.state;
    for (const [i, task] of queue.entries()) {
      if (i === 0 || task.deadline !== undefined) continue;
      if (!this.#canJoin(task)) return;
      queue[i] = { ...task, deadline: this.#host.now() + this.#host.config.timeout };
      this.#transmit(task);
    }
  }

  #transmit({ request, body }: Task): void {
    const { id, member } = this.#connection();
    this.#out.transmit(id, { type: "request", request, body });
    this.#emit?.({ type: "request-sent", request, member });
  }

  #connect(): void {
    const { members, timeout } = this.#host.config;
    const { state } = this;
    const task = this.#task();
    const member = task.member ?? (members[state.next % members.length] as ProcessId);
    if (state.connection?.open && state.connection.member === member) return this.#send();
    if (state.connection !== null) this.#out.close(state.connection.id);
    const id = this.#host.newConnectionId();
    state.connection = { id, member, open: false };
    this.#out.open(id, member);
    this.#goTo("connect");
    this.#wakeIn(timeout);
  }

  #send(): void {
    this.#goTo("send");
    this.#transmit(this.#task());
    this.#goTo("await");
    this.#wakeIn(this.#host.config.timeout);
    this.#sendConcurrent();
  }

  onResponse(response: Response): void {
    if (this.state.step !== "await") return;
    const { queue } = this.state;
    const task = queue.find(({ request }) => request === response.request);
    if (task === undefined) return;
    const { request, body } = task;
    if (response.type === "refused") this.#emitFailure(task, "refused", response.why);
    else if (body.type === "write") this.#emit?.({ type: "write-done", request, value: body.value });
    else {
      const { value } = response.answer as RegisterAnswer;
      this.#emit?.({ type: "read-done", request, value, member: this.#connection().member });
    }
    if (task === queue[0]) this.#finish();
    else queue.splice(queue.indexOf(task), 1);
  }

  onConnectionLost(): void {
    const { state } = this;
    const { member } = this.#connection();
    state.connection = null;
    if (state.step === "await") this.#finishAsUnknown({ rule: "connection-reset", member });
    else if (state.step === "connect") this.#tryNextMember({ rule: "connection-refused", member });
  }

  onWake(): void {
    const { state } = this;
    if (state.deadline === null || this.#host.now() < state.deadline) return;
    const { timeout } = this.#host.config;
    switch (state.step) {
      case "connect":
      case "await": {
        const { id, member } = this.#connection();
        // Later immediate requests keep the connection until their own deadlines.
        if (state.target !== undefined && state.queue[1]?.deadline !== undefined) {
          this.#emitFailure(this.#task(), "unknown", { rule: "request-timeout", member, timeout });
          return this.#finish();
        }
        this.#out.close(id);
        state.connection = null;
        if (state.step === "await") return this.#finishAsUnknown({ rule: "request-timeout", member, timeout });
        return this.#tryNextMember({ rule: "connect-timeout", member, timeout });
      }
      case "back-off":
        return this.#connect();
      case "idle":
      case "send":
        return;
      default:
        unreachable(state.step);
    }
  }

  /** Gives up without retrying, because the request may have taken effect. */
  #finishAsUnknown(why: ClientReason): void {
    const { queue } = this.state;
    const joined = queue.splice(1, queue.slice(1).filter(({ deadline }) => deadline !== undefined).length);
    for (const task of [this.#task(), ...joined]) this.#emitFailure(task, "unknown", why);
    this.state.next += 1;
    this.#finish();
  }

  /** Nothing was sent, so try the next member, unless a specific one was requested or all have been tried. */
  #tryNextMember(why: ClientReason): void {
    const { state } = this;
    const task = this.#task();
    state.next += 1;
    if (task.member !== null || task.tried + 1 >= this.#host.config.members.length) {
      this.#emitFailure(task, "refused", why);
      return this.#finish();
    }
    state.queue[0] = { ...task, tried: task.tried + 1 };
    this.#goTo("back-off");
    this.#wakeIn(this.#host.rng().between(BACK_OFF_MIN, BACK_OFF_MAX));
  }

  #finish(): void {
    const { state } = this;
    state.queue.shift();
    const deadline = state.queue[0]?.deadline;
    if (deadline !== undefined) {
      this.#goTo("await");
      return this.#wakeIn(Math.max(0, deadline - this.#host.now()));
    }
    state.deadline = null;
    this.#host.onDeadlineChange();
    this.#goTo("idle");
    if (state.queue.length > 0) this.#connect();
  }

  #goTo(step: ClientStep): void {
    this.state.step = step;
    this.#host.onStep(this.state);
  }

  #wakeIn(span: Micros): void {
    this.state.deadline = this.#host.now() + span;
    this.#host.onDeadlineChange();
  }

  #emitFailure({ request, body }: Task, outcome: "refused" | "unknown", why: Reason | ClientReason): void {
    if (body.type === "write") this.#emit?.({ type: `write-${outcome}`, request, value: body.value, why });
    else this.#emit?.({ type: `read-${outcome}`, request, why });
  }

  #task(): Task {
    const task = this.state.queue[0];
    assert(task !== undefined, "the client must have a request in progress");
    return task;
  }

  #connection(): { readonly id: ConnectionId; readonly member: ProcessId; readonly open: boolean } {
    const { connection } = this.state;
    assert(connection !== null, "the client must have a connection");
    return connection;
  }
}
