/** What passes between a client and its guest, the user's program. All of it is JSON, and times are in milliseconds. */

/** `mono` is `performance.now()` and `wall` is `Date.now()`. */
export interface Clocks {
  readonly mono: number;
  readonly wall: number;
}

export interface Start {
  readonly me: string;
  readonly seed: readonly number[];
  /** The length of `work()`. */
  readonly work: number;
  readonly servers: readonly string[];
}

export type GuestInput =
  | ({ readonly type: "start" } & Start)
  /** A timer has expired, or an `enter` has been carried out. */
  | { readonly type: "due"; readonly id: number }
  | { readonly type: "connected"; readonly id: number }
  | { readonly type: "received"; readonly id: number; readonly data: unknown }
  | { readonly type: "closed"; readonly id: number };

export type Peer = "etcd" | "redis" | "counter";

export type Request =
  /** `isSleep`: the program awaits it, so it is no library's background task. */
  | { readonly type: "set-timer"; readonly id: number; readonly ms: number; readonly isSleep: boolean }
  | { readonly type: "clear-timer"; readonly id: number }
  | { readonly type: "open"; readonly id: number; readonly peer: Peer; readonly address: string }
  /** A gRPC frame, a Redis command or a request to the counter. */
  | { readonly type: "transmit"; readonly id: number; readonly data: unknown }
  | { readonly type: "close"; readonly id: number }
  | { readonly type: "enter"; readonly id: number }
  | { readonly type: "leave" }
  | { readonly type: "log"; readonly text: string }
  /** Only from `inspect`: a statement is about to run. */
  | { readonly type: "statement" }
  /** The default export has returned. As in Node, its timers and connections go on. */
  | { readonly type: "finished" }
  /** `isRefusal`: the program might work in Node, but it broke a limit or used something that is missing here. */
  | { readonly type: "failed"; readonly message: string; readonly isRefusal: boolean };

export interface Frame {
  readonly line: number;
  readonly locals: Readonly<Record<string, string>>;
}

/** `line` is the user's line, or 0 if there is none. `frames` comes only from `inspect`, innermost first. */
export type GuestEffect = Request & { readonly line: number; readonly frames?: readonly Frame[] };
