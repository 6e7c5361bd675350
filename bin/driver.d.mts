/** A driver loads a pasted lock module with these. They exist only in the editor and in `lockstep check`. */

// oxlint-disable-next-line typescript/no-explicit-any -- Only the pasted module knows these types.
type Untyped = any;

/**
 * Runs the module, and returns its exports.
 *
 * @param imports the value of each import that Lockstep does not provide, by its path in the module
 */
export function load<Exports = Untyped>(imports?: Readonly<Record<string, unknown>>): Promise<Exports>;

/** A top-level function, class or variable of the loaded module, even if it is not exported. */
export function local(name: string): Untyped;

/** Stands for a logger, its class or its factory. Every call logs its arguments, and returns the logger. */
export const logger: Untyped;

/** Reports the commands that `wrapper` sends before its first `await` at the module's line, not at the driver's. */
export function standIn<Result>(wrapper: (...args: Untyped[]) => Result): (...args: Untyped[]) => Result;

/** Lets the search try what depends on the caller: a second call in one process, and work that throws. */
export const trial: {
  /**
   * Runs `call`, which takes the lock, enters the section and releases. In two trials, it runs a second time while
   * the first call is at work: at once, and after the first call's key has expired.
   *
   * @param call gets a name that differs between all calls, for use as the lock's owner
   * @param most 1 if your application never has two calls at once
   */
  calls(call: (me: string) => Promise<unknown>, most?: 1 | 2): Promise<void>;
  /** The `work()` of `lockstep/lab`. In one trial it then throws, and `calls` catches that. */
  work(): Promise<void>;
};

/** A value that can be passed around. Any use of it ends the check as "not tested", even inside a `try`. */
export function unknown(description: string): Untyped;

/** The commands of `@upstash/redis` that locks use, sent through a client of `ioredis`. */
export function upstash(redis: { call(command: string, ...args: string[]): Promise<unknown> }): Untyped;
