/** `lockstep/lab`: what a program for `lockstep check` imports. docs/guides/check-your-lock.md has examples. */

/** The client's name: A, B, C … */
export const me: string;

/** The address of each server, such as `n1:6379`. */
export const servers: string[];

/** The part of an `AbortSignal` that `critical` uses. */
export interface Signal {
  readonly aborted: boolean;
  readonly reason?: unknown;
  addEventListener(type: "abort", listener: () => void): void;
}

/**
 * Runs the section that the lock protects. The client counts as a holder from this call until the section ends or
 * `signal` aborts. A section in which no timer fires is followed by `work()`.
 */
export function critical<T>(section: () => T, signal?: Signal): Promise<Awaited<T>>;

/** Stands for your work inside `critical`. The search chooses when it ends, counted from the entry to the section. */
export function work(): Promise<void>;

/** Waits on the simulated clock. The search never changes the length. */
export function sleep(ms: number): Promise<void>;

/** A fencing token: a whole number that grows from holder to holder. */
export type Token = number | bigint | string;

/**
 * The shared resource. Each section should read it and write it back plus one. A call with a token is rejected if the
 * counter has seen a greater one, and a call without one is always served.
 */
export const counter: {
  read(token?: Token): Promise<number>;
  write(value: number, token?: Token): Promise<void>;
};
