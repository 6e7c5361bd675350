/**
 * A client that reads and writes the register. It is a state machine over plain data, so that it can be stepped,
 * checkpointed and displayed. Its steps are:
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
import { type Rng, rngFromState, type RngState } from "../base/rng.ts";
import { type Micros, MS } from "../base/units.ts";
import type { Reason } from "../raft/events.ts";
import type { ProcessId } from "../sim/command.ts";
import type { ConnectionId, Env, ForwardedCommand, Out, Process, ProcessInput, Stamp } from "../sim/process.ts";
import type { Response } from "./protocol.ts";
import type { RegisterAnswer, RegisterRequest } from "./register.ts";

export interface ClientConfig {
  readonly members: readonly ProcessId[];
  /** Applies separately to connecting and to waiting for the response. */
  readonly timeout: Micros;
}

export type ClientStep = "idle" | "connect" | "send" | "await" | "back-off";

/** Why the client itself gave up. */
export type ClientReason =
  | { readonly rule: "connection-refused"; readonly member: ProcessId }
  | { readonly rule: "connection-reset"; readonly member: ProcessId }
  | { readonly rule: "connect-timeout"; readonly member: ProcessId; readonly timeout: Micros }
  | { readonly rule: "request-timeout"; readonly member: ProcessId; readonly timeout: Micros }
  | { readonly rule: "too-many-requests"; readonly limit: number };

/** `write-…` and `read-…` report a request's progress. A request with an unknown outcome may still take effect. */
export type ClientEvent =
  | {
      readonly type: "client-step";
      readonly step: ClientStep;
      readonly member: ProcessId | null;
      readonly request: number | null;
    }
  | {
      readonly type: "write-asked";
      readonly request: number;
      readonly value: string;
      readonly member: ProcessId | null;
      /** Set if the write does not wait for the request in progress, because it can use the same connection. */
      readonly concurrent?: true;
    }
  | {
      readonly type: "read-asked";
      readonly request: number;
      readonly serializable: boolean;
      readonly member: ProcessId | null;
    }
  | { readonly type: "request-sent"; readonly request: number; readonly member: ProcessId }
  | { readonly type: "write-done"; readonly request: number; readonly value: string }
  | { readonly type: "read-done"; readonly request: number; readonly value: string | null; readonly member: ProcessId }
  | {
      readonly type: "write-refused" | "write-unknown";
      readonly request: number;
      readonly value: string;
      readonly why: Reason | ClientReason;
    }
  | { readonly type: "read-refused" | "read-unknown"; readonly request: number; readonly why: Reason | ClientReason };

declare module "../sim/events.ts" {
  interface Events {
    client: ClientEvent;
  }
}

interface Task {
  readonly request: number;
  readonly body: RegisterRequest;
  /** The member to use, or null for any. */
  readonly member: ProcessId | null;
  /** Number of members that have refused the connection. */
  readonly tried: number;
  readonly concurrent?: true;
  /** For a concurrent write that has been sent behind the first task: when it times out. */
  readonly deadline?: Micros;
}

interface State {
  step: ClientStep;
  /** Unless the client is idle, the first task is in progress. */
  queue: Task[];
  requests: number;
  connections: number;
  connection: { readonly id: ConnectionId; readonly member: ProcessId; readonly open: boolean } | null;
  /** The position in `members` of the member to try next. */
  next: number;
  deadline: Micros | null;
}

const QUEUE_MAX = 100;
const BACK_OFF_MIN: Micros = 20 * MS;
const BACK_OFF_MAX: Micros = 60 * MS;

export class RegisterClient implements Process {
  readonly #config: ClientConfig;
  readonly #env: Env;
  readonly #out: Out;
  readonly #emit: ((event: ClientEvent) => void) | null;
  #rng: Rng;
  #incarnation = 0;
  /** The `awake` time of the current input. */
  #now: Micros = 0;
  #state: State = { step: "idle", queue: [], requests: 0, connections: 0, connection: null, next: 0, deadline: null };

  constructor(config: ClientConfig, env: Env) {
    this.#config = config;
    this.#env = env;
    this.#out = env.out;
    this.#emit = env.out.emit;
    this.#rng = env.rng;
  }

  step(input: ProcessInput, stamp: Stamp): void {
    this.#now = stamp.awake;
    switch (input.type) {
      case "boot":
        this.#incarnation = input.incarnation;
        this.#state.next = this.#rng.below(this.#config.members.length);
        return this.#goTo("idle");
      case "asked":
        return this.#onCommand(input.ask);
      case "connected":
        if (!this.#isCurrent(input.connection) || this.#state.step !== "connect") return;
        this.#state.connection = { ...this.#connection(), open: true };
        return this.#send();
      case "received":
        if (this.#isCurrent(input.connection) && this.#state.step === "await") this.#onResponse(input.data as Response);
        return;
      case "closed":
        if (this.#isCurrent(input.connection)) this.#onConnectionLost();
        return;
      case "wake":
        return this.#onWake();
      case "message":
      case "synced":
      case "accepted":
        return;
    }
  }

  flush(): void {}

  checkpoint(): unknown {
    const { queue } = this.#state;
    return { state: { ...this.#state, queue: [...queue] }, rng: this.#rng.state(), incarnation: this.#incarnation };
  }

  restore(checkpoint: unknown): void {
    const saved = checkpoint as { readonly state: State; readonly rng: RngState; readonly incarnation: number };
    this.#state = { ...saved.state, queue: [...saved.state.queue] };
    this.#rng = rngFromState(saved.rng);
    this.#incarnation = saved.incarnation;
  }

  #onCommand(ask: ForwardedCommand): void {
    if (ask.type !== "write" && ask.type !== "read") return;
    const state = this.#state;
    state.requests += 1;
    const request = state.requests;
    const { member } = ask;
    const body: RegisterRequest =
      ask.type === "write" ? { type: "write", value: ask.value } : { type: "read", serializable: ask.serializable };
    const task: Task = {
      request,
      body,
      member,
      tried: 0,
      ...(ask.type === "write" && ask.concurrent && { concurrent: true }),
    };
    const joins = state.step !== "idle" && [...state.queue.slice(1), task].every((one) => this.#canJoin(one));
    if (body.type === "write")
      this.#emit?.({ type: "write-asked", request, value: body.value, member, ...(joins && { concurrent: true }) });
    else this.#emit?.({ type: "read-asked", request, serializable: body.serializable, member });
    if (state.queue.length >= QUEUE_MAX)
      return this.#emitFailure(task, "refused", { rule: "too-many-requests", limit: QUEUE_MAX });
    state.queue.push(task);
    if (state.step === "idle") this.#connect();
    else if (state.step === "await") this.#sendConcurrent();
  }

  #canJoin({ concurrent, member }: Task): boolean {
    return concurrent === true && (member === null || member === this.#state.connection?.member);
  }

  /** Sends the concurrent writes that directly follow the first task, on its connection. */
  #sendConcurrent(): void {
    const { queue } = this.#state;
    for (const [i, task] of queue.entries()) {
      if (i === 0 || task.deadline !== undefined) continue;
      if (!this.#canJoin(task)) return;
      queue[i] = { ...task, deadline: this.#now + this.#config.timeout };
      this.#transmit(task);
    }
  }

  #transmit({ request, body }: Task): void {
    const { id, member } = this.#connection();
    this.#out.transmit(id, { type: "request", request, body });
    this.#emit?.({ type: "request-sent", request, member });
  }

  #connect(): void {
    const { members, timeout } = this.#config;
    const state = this.#state;
    const task = this.#task();
    const member = task.member ?? (members[state.next % members.length] as ProcessId);
    if (state.connection?.open && state.connection.member === member) return this.#send();
    if (state.connection !== null) this.#out.close(state.connection.id);
    state.connections += 1;
    const id = `${this.#env.id}/${this.#incarnation}/${state.connections}`;
    state.connection = { id, member, open: false };
    this.#out.open(id, member);
    this.#goTo("connect");
    this.#wakeIn(timeout);
  }

  #send(): void {
    this.#goTo("send");
    this.#transmit(this.#task());
    this.#goTo("await");
    this.#wakeIn(this.#config.timeout);
    this.#sendConcurrent();
  }

  #onResponse(response: Response): void {
    const { queue } = this.#state;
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

  /** Handles a closed connection. */
  #onConnectionLost(): void {
    const state = this.#state;
    const { member } = this.#connection();
    state.connection = null;
    if (state.step === "await") this.#finishAsUnknown({ rule: "connection-reset", member });
    else if (state.step === "connect") this.#tryNextMember({ rule: "connection-refused", member });
  }

  #onWake(): void {
    const state = this.#state;
    if (state.deadline === null || this.#now < state.deadline) return;
    const { timeout } = this.#config;
    switch (state.step) {
      case "connect":
      case "await": {
        const { id, member } = this.#connection();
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
    const { queue } = this.#state;
    const joined = queue.splice(1, queue.slice(1).filter(({ deadline }) => deadline !== undefined).length);
    for (const task of [this.#task(), ...joined]) this.#emitFailure(task, "unknown", why);
    this.#state.next += 1;
    this.#finish();
  }

  /** Nothing was sent, so try the next member, unless a specific one was requested or all have been tried. */
  #tryNextMember(why: ClientReason): void {
    const state = this.#state;
    const task = this.#task();
    state.next += 1;
    if (task.member !== null || task.tried + 1 >= this.#config.members.length) {
      this.#emitFailure(task, "refused", why);
      return this.#finish();
    }
    state.queue[0] = { ...task, tried: task.tried + 1 };
    this.#goTo("back-off");
    this.#wakeIn(this.#rng.between(BACK_OFF_MIN, BACK_OFF_MAX));
  }

  #finish(): void {
    const state = this.#state;
    state.queue.shift();
    const deadline = state.queue[0]?.deadline;
    if (deadline !== undefined) {
      this.#goTo("await");
      return this.#wakeIn(Math.max(0, deadline - this.#now));
    }
    state.deadline = null;
    this.#out.wake(null);
    this.#goTo("idle");
    if (state.queue.length > 0) this.#connect();
  }

  #goTo(step: ClientStep): void {
    this.#state.step = step;
    const request = step === "idle" ? null : this.#task().request;
    this.#emit?.({ type: "client-step", step, member: this.#state.connection?.member ?? null, request });
  }

  #wakeIn(span: Micros): void {
    this.#state.deadline = this.#now + span;
    this.#out.wake(this.#state.deadline);
  }

  #emitFailure({ request, body }: Task, outcome: "refused" | "unknown", why: Reason | ClientReason): void {
    if (body.type === "write") this.#emit?.({ type: `write-${outcome}`, request, value: body.value, why });
    else this.#emit?.({ type: `read-${outcome}`, request, why });
  }

  #task(): Task {
    const task = this.#state.queue[0];
    assert(task !== undefined, "the client must have a request in progress");
    return task;
  }

  #connection(): { readonly id: ConnectionId; readonly member: ProcessId; readonly open: boolean } {
    const { connection } = this.#state;
    assert(connection !== null, "the client must have a connection");
    return connection;
  }

  #isCurrent(connection: ConnectionId): boolean {
    return this.#state.connection?.id === connection;
  }
}
