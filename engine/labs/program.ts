/**
 * The format of a lock client's program: a state machine of labelled steps over plain data. Each step returns an action
 * (`act`). When the action completes, `then` updates the locals and names the next step. Nothing else runs in between,
 * so a program can be stopped before any step, checkpointed, posted to a worker and displayed.
 *
 *   ready ── act ──► waiting for a response, an event or a time ── then ──► ready at the next step, or ended
 *
 * Several threads (such as the main thread and a heartbeat) share the locals.
 */
import type { Rng } from "../base/rng.ts";
import type { Micros } from "../base/units.ts";
import type { ProcessId } from "../bus/command.ts";
import type { Env } from "../bus/process.ts";
import type { Driver, DriverConfig } from "../systems/contract/driver.ts";
import type { OptionValues } from "../systems/contract/options.ts";
import type { LabState } from "./events.ts";

/** Names a step within its program. */
export type Label = string;

/** The locals that every program has, whatever its backing system. Each change is emitted to the trace. */
export interface CommonLocals {
  readonly state: LabState;
  /** The client's identity on the servers: its key, znode or token. */
  readonly identity: string | null;
  /** The identity that the client watches. */
  readonly watches: string | null;
  readonly believes: boolean;
  /** The fencing token. */
  readonly token: string | null;
  /** When the client considers its lock expired, on its monotonic clock. Null if it does not track that. */
  readonly deadline: Micros | null;
}

export const NEW_LOCALS: CommonLocals = {
  state: "not-started",
  identity: null,
  watches: null,
  believes: false,
  token: null,
  deadline: null,
};

/** The context of a step: the client's clocks, RNG and identity. */
export interface StepContext {
  readonly mono: Micros;
  readonly wall: Micros;
  readonly rng: Rng;
  readonly self: ProcessId;
  /** The thread that runs the step. */
  readonly thread: string;
  /** The release of the servers. */
  readonly release: string;
  /** The engine version being emulated. Test it with `predates`. */
  readonly engine?: number;
}

/** A random id of eight hex digits. */
export function hexId({ rng }: StepContext): string {
  return rng.below(4_294_967_296).toString(16).padStart(8, "0");
}

/** The action of a step. `Request` is the backing system's request type. */
export type StepAction<Request> =
  /** A null `timeout` waits indefinitely. A `detached` call ignores its response. */
  | {
      readonly do: "call";
      readonly request: Request;
      readonly timeout?: Micros | null;
      readonly detached?: boolean;
    }
  /** Sends all requests at once, and waits until each is answered or has failed. */
  | { readonly do: "call-all"; readonly requests: readonly Request[]; readonly timeout: Micros }
  /** Starts a watch and continues at once with its id. */
  | { readonly do: "watch"; readonly request: Request }
  /** Waits for the next event of a watch, at most until `until`. */
  | { readonly do: "await"; readonly watch: number; readonly until: Micros | null }
  | { readonly do: "unwatch"; readonly watch: number }
  /** `until` is on the monotonic clock. */
  | { readonly do: "sleep"; readonly until: Micros }
  /** A write to the shared resource. */
  | { readonly do: "write"; readonly value: string; readonly token: string | null }
  /** A read of the shared counter. */
  | { readonly do: "read"; readonly token: string | null }
  | { readonly do: "decide" };

/** The result of an action. */
export type ActionResult =
  | { readonly type: "answer"; readonly body: object }
  /** For `call-all`: the successful responses, in order of arrival. */
  | { readonly type: "answers"; readonly bodies: readonly object[] }
  /** If `unknown` is true, the request may have taken effect despite the error. */
  | { readonly type: "error"; readonly error: string; readonly unknown: boolean }
  | { readonly type: "watching"; readonly watch: number }
  | { readonly type: "event"; readonly event: object }
  | { readonly type: "time" }
  /** The resource's answer. That to a read has the `value`. */
  | { readonly type: "written"; readonly taken: boolean; readonly value?: string }
  | { readonly type: "done" };

/** A thread's next step, and the changes to make before it. */
export interface StepTransition<L> {
  /** Null ends the thread. */
  readonly to: Label | null;
  readonly set?: Partial<L>;
  /** Threads to start, each at its first step. */
  readonly start?: readonly string[];
  readonly stop?: readonly string[];
  /** Other threads to interrupt. Each abandons its wait and continues at the given step. */
  readonly interrupt?: Readonly<Record<string, Label>>;
  /** Marks a new attempt to acquire the lock, which restarts `limit`. */
  readonly asksAgain?: boolean;
}

export interface ProgramStep<L, Request> {
  readonly act: (locals: L, here: StepContext) => StepAction<Request>;
  readonly then: (locals: L, got: ActionResult, here: StepContext) => StepTransition<L>;
}

/** A program as the engine sees it, with standard field names only. */
export interface Program<L extends CommonLocals, Request> {
  readonly id: string;
  /** The first step of each thread. Only `main` starts automatically. */
  readonly threads: Readonly<Record<string, Label>> & { readonly main: Label };
  readonly begin: (params: LockParams, here: StepContext) => L;
  readonly steps: Readonly<Record<Label, ProgramStep<L, Request>>>;
  /**
   * The clean-up step to which the main thread jumps, from any step, if `limit` expires before it has the lock. The
   * state is already `gave-up` by then. Omit it if the program waits for no lock or checks the clock itself.
   */
  readonly gaveUp?: Label;
  /** The state that two mutexes in one client share (see `twice` in `LockParams`). Default: none. */
  readonly session?: {
    /** `opened` is the first step after the session is open. `closes` is the step that closes it. */
    readonly opened: Label;
    readonly closes: Label;
    readonly shared: (locals: L) => Partial<L>;
  };
  /** Client library settings that differ from the defaults. */
  readonly library?: object;
  /** A custom client library that replaces the backing system's. */
  readonly driver?: (config: DriverConfig, env: Env) => Driver;
  /** The variables to display, by name, in the order in which the program learns them. */
  readonly variables: (locals: L) => Readonly<Record<string, string | null>>;
}

export type AnyProgram = Program<CommonLocals, object>;

/** Erases a program's types. This is safe because the interpreter only passes a program its own locals. */
export function anyProgram<L extends CommonLocals, Request extends object>(program: Program<L, Request>): AnyProgram {
  return program as unknown as AnyProgram;
}

/**
 * A second call in the same process while the first works, work that ends with an exception, or a second call after the
 * first one's key has expired.
 */
export const TRIALS = ["two-calls", "work-throws", "slow-call"] as const;

/** The parameters of a lab's clients. Each program uses those that apply to it. */
export interface LockParams {
  /** The name of the lock. */
  readonly lock: string;
  /** The TTL of the lease, session or key. */
  readonly ttl: Micros;
  readonly work: Micros;
  /** The times of the writes to the resource, relative to when the client believes that it acquired the lock. */
  readonly writes: readonly Micros[];
  /** The delay before the first renewal, or null for no renewals. `beatEvery` is the interval between renewals. */
  readonly beatFirst: Micros | null;
  readonly beatEvery: Micros;
  /** The delay between attempts. */
  readonly retry: Micros;
  /** The maximum time to wait for the lock, or null to wait indefinitely. */
  readonly limit: Micros | null;
  /** Whether the client tracks the lock's expiry locally and stops working at that deadline. */
  readonly ownDeadline: boolean;
  /** For Redis: the number of replicas to WAIT for before treating the lock as acquired. */
  readonly replicas: number;
  /** The number of servers. Redlock uses it to compute the majority. */
  readonly servers: number;
  /** The number of times that the program repeats. */
  readonly rounds: number;
  /** While it holds the lock, the client acquires it again through a second mutex of the same name. */
  readonly twice?: boolean;
  /** For ZooKeeper: the client takes the lock's parent znode for granted, and creates it only if it is missing. */
  readonly knowsRoot?: boolean;
  /** When the program has ended, the client runs it again, so the run has no end. */
  readonly again?: boolean;
  /** For a user's program whose driver uses `trial`: what that driver does besides one plain call. */
  readonly trial?: (typeof TRIALS)[number];
  /** Values for the options that the lock declares. */
  readonly options?: OptionValues;
  /** The requests that a terminal client sends, in order. */
  readonly orders?: readonly TerminalRequest[];
}

/** A request that a simulated operator types at a terminal. */
export interface TerminalRequest {
  /** Relative to the client's start. */
  readonly at: Micros;
  /** In the backing system's request format. */
  readonly request: object;
  readonly timeout?: Micros;
}
