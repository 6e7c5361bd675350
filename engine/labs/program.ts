/**
 * How a client's program is written: labelled steps over plain state.
 *
 * A step says what it does (`act`) and, when that has come to something, how the locals change and where the thread goes
 * next (`then`). Nothing else runs in between, so a program can be stopped before any step, kept, posted and shown.
 *
 *     ready ── act ──► waiting for an answer, an event, a time ── then ──► ready at the next step, or ended
 *
 * Several threads (the main one, a heartbeat) share the locals.
 */
import type { Rng } from "../base/rng.ts";
import type { Micros } from "../base/units.ts";
import type { ProcessId } from "../sim/command.ts";
import type { Env } from "../sim/process.ts";
import type { Driver, DriverConfig } from "../systems/contract/driver.ts";
import type { OptionValues } from "../systems/contract/options.ts";
import type { LabState } from "./events.ts";

/** Names a step within its program. */
export type Label = string;

/** What a program of this folder keeps whatever its system: it is told to the trace whenever it changes. */
export interface CommonLocals {
  readonly state: LabState;
  /** What the servers know it by. */
  readonly identity: string | null;
  /** Whom it watches, as the servers know them. */
  readonly watches: string | null;
  readonly believes: boolean;
  /** Its fencing token. */
  readonly token: string | null;
  /** Until when its hold lasts, by its own monotonic clock; null when it keeps no count. */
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

/** The client's own clocks and chance, and who it is. */
export interface Here {
  readonly mono: Micros;
  readonly wall: Micros;
  readonly rng: Rng;
  readonly self: ProcessId;
  /** Whose step it is. */
  readonly thread: string;
  /** Of the servers that it speaks to. */
  readonly release: string;
  /** Read it with `predates`. */
  readonly engine?: number;
}

/** A name that nobody else has, as programs draw one. */
export function hexId({ rng }: Here): string {
  return rng.below(4_294_967_296).toString(16).padStart(8, "0");
}

/** What a step does. `Request` is the system's own. */
export type Act<Request> =
  /** `timeout` null: it waits as long as it takes. `detached`: its answer is of no interest. */
  | {
      readonly do: "call";
      readonly request: Request;
      readonly timeout?: Micros | null;
      readonly detached?: boolean;
    }
  /** Sends all at once, and waits until each is answered or has failed. */
  | { readonly do: "call-all"; readonly requests: readonly Request[]; readonly timeout: Micros }
  /** Goes on at once with the watch's number. */
  | { readonly do: "watch"; readonly request: Request }
  /** Waits for the next event of a watch, at most until `until`. */
  | { readonly do: "await"; readonly watch: number; readonly until: Micros | null }
  | { readonly do: "unwatch"; readonly watch: number }
  /** `until` is of the monotonic clock. */
  | { readonly do: "sleep"; readonly until: Micros }
  /** A write to the shared resource. */
  | { readonly do: "write"; readonly value: string; readonly token: string | null }
  | { readonly do: "decide" };

/** What came of it. */
export type Got =
  | { readonly type: "answer"; readonly body: object }
  /** Of calls made at once: those that were answered, in the order in which they were. */
  | { readonly type: "answers"; readonly bodies: readonly object[] }
  /** `unknown`: it may have been carried out all the same. */
  | { readonly type: "error"; readonly error: string; readonly unknown: boolean }
  | { readonly type: "watching"; readonly watch: number }
  | { readonly type: "event"; readonly event: object }
  | { readonly type: "time" }
  | { readonly type: "written"; readonly taken: boolean }
  | { readonly type: "done" };

/** Where a thread goes, and what changes on the way. */
export interface Turn<L> {
  /** Null: the thread ends. */
  readonly to: Label | null;
  readonly set?: Partial<L>;
  /** Threads that begin, at their first step. */
  readonly start?: readonly string[];
  readonly stop?: readonly string[];
  /** Other threads that leave what they wait for, and go on at that step. */
  readonly interrupt?: Readonly<Record<string, Label>>;
  /** It asks for the lock once more: `limit` counts from here. */
  readonly asksAgain?: boolean;
}

export interface Step<L, Request> {
  readonly act: (locals: L, here: Here) => Act<Request>;
  readonly then: (locals: L, got: Got, here: Here) => Turn<L>;
}

export interface Program<L extends CommonLocals, Request> {
  readonly id: string;
  /** The first step of each thread; `main` begins. */
  readonly threads: Readonly<Record<string, Label>> & { readonly main: Label };
  readonly begin: (params: LockParams, here: Here) => L;
  readonly steps: Readonly<Record<Label, Step<L, Request>>>;
  /**
   * Where its main thread clears up when `limit` is over before it has the lock: it has given up by then, whatever it was
   * at. Left out: it waits for no lock, or looks at the clock itself.
   */
  readonly gaveUp?: Label;
  /** What two mutexes of one client have in common (`twice.ts`). Left out: nothing. */
  readonly session?: {
    /** The first step once the session is open, and the one that closes it. */
    readonly opened: Label;
    readonly closes: Label;
    readonly shared: (locals: L) => Partial<L>;
  };
  /** How its system's client library is set up, where that is not as it comes. */
  readonly library?: object;
  /** A client library of its own, in place of its system's. */
  readonly driver?: (config: DriverConfig, env: Env) => Driver;
  /** What it knows, by names of its own, in the order in which it learns them. */
  readonly knows: (locals: L) => Readonly<Record<string, string | null>>;
}

export type AnyProgram = Program<CommonLocals, object>;

/** Hides a program's own locals: who runs it hands back what it was given. */
export function anyProgram<L extends CommonLocals, Request extends object>(program: Program<L, Request>): AnyProgram {
  return program as unknown as AnyProgram;
}

/** What a lab's clients are told. Each program uses those that mean something to it. */
export interface LockParams {
  /** The name of the lock. */
  readonly lock: string;
  /** Of the lease, session or key. */
  readonly ttl: Micros;
  readonly work: Micros;
  /** When it writes to the resource, from when it believes. */
  readonly writes: readonly Micros[];
  /** The first renewal, counted from the start, and the time between two. Null: no renewals. */
  readonly beatFirst: Micros | null;
  readonly beatEvery: Micros;
  /** Between two tries. */
  readonly retry: Micros;
  /** How long it waits for its turn at most; null: as long as it takes. */
  readonly limit: Micros | null;
  /** Whether it stops by its own count of its hold. */
  readonly ownDeadline: boolean;
  /** For Redis: WAIT for this many replicas before it believes. */
  readonly replicas: number;
  /** For Redlock: the servers; for others: none. */
  readonly servers: number;
  /** How often the whole is done. */
  readonly rounds: number;
  /** Once it holds the lock it asks for it again, through a second mutex of the same name. */
  readonly twice?: boolean;
  /** Of those that its lock declares. */
  readonly options?: OptionValues;
  /** What a client by hand asks, one after the other. */
  readonly orders?: readonly HandOrder[];
}

/** Something that a person asks of a server by hand. */
export interface HandOrder {
  /** From the client's start. */
  readonly at: Micros;
  /** The system's own. */
  readonly request: object;
  readonly timeout?: Micros;
}
