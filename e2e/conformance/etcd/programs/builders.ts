/**
 * Building blocks of the random etcd programs: random choices, JSON gateway requests, and the interface of the recorder
 * that runs a program against a real etcd.
 */
import { type Rng, rngFor } from "../../../../engine/base/rng.ts";

/** The parts of a response that programs use. */
export interface RecordedResponse {
  readonly status: number;
  readonly res?: { readonly [name: string]: unknown };
}

/** Executes each call and records it with its response. */
export interface EtcdRecorder {
  /** The highest revision in any response so far. */
  readonly revision: number;
  call(path: string, request?: object | string): Promise<RecordedResponse>;
  /** Sends later requests as this user, or unauthenticated if `user` is null. */
  logIn(user: string | null, password: string): Promise<void>;
  hashKV(revision?: number): Promise<void>;
  watchOpen(id: string): void;
  watchSend(id: string, message: object): Promise<void>;
  watchDrain(id: string): Promise<unknown>;
  watchClose(id: string): void;
  callAsync(id: string, path: string, request: object): Promise<void>;
  await(id: string): Promise<RecordedResponse>;
  stillBlocked(id: string): void;
  abort(id: string): Promise<void>;
  streamOpen(id: string, path: string, request: object): Promise<void>;
  streamDrain(id: string): Promise<void>;
  streamClose(id: string): void;
  untilExpired(lease: string): Promise<void>;
  restart(mode: "graceful" | "kill"): Promise<void>;
}

export interface EtcdProgram {
  readonly name: string;
  readonly about: string;
  readonly seed: number;
  readonly flags?: readonly string[];
  run(recorder: EtcdRecorder): Promise<void>;
}

/** Seeded random choices. */
export class RandomChoices {
  readonly #rng: Rng;

  constructor(seed: number, name: string) {
    this.#rng = rngFor(seed, name);
  }

  /** An integer in [0, n). */
  below(n: number): number {
    return this.#rng.below(n);
  }
  between(least: number, most: number): number {
    return this.#rng.between(least, most);
  }
  /** Returns true with the given probability, in percent. */
  percent(percent: number): boolean {
    return this.#rng.below(100) < percent;
  }
  pick<T>(items: readonly T[]): T {
    return items[this.#rng.below(items.length)] as T;
  }
  many<T>(least: number, most: number, make: (i: number) => T): T[] {
    return Array.from({ length: this.between(least, most) }, (_, i) => make(i));
  }
  /** Calls one of the functions, chosen by weight. */
  weighted<T>(choices: readonly (readonly [weight: number, way: () => T])[]): T {
    let at = this.below(choices.reduce((sum, [weight]) => sum + weight, 0));
    for (const [weight, weighted] of choices) {
      at -= weight;
      if (at < 0) return weighted();
    }
    throw new Error("weights must be positive numbers");
  }
}

/** Runs the steps sequentially. */
export async function runSequentially(steps: number, step: (i: number) => Promise<unknown>): Promise<void> {
  for (let i = 0; i < steps; i += 1) await step(i);
}

/**
 * Restarts the server after a write and a short pause. On restart, 3.4 replays the entries after the last effective
 * write, and they can behave differently the second time: leases granted later exist, and a transaction's reads are
 * skipped.
 */
export async function restart(recorder: EtcdRecorder, mode: "graceful" | "kill"): Promise<void> {
  await recorder.call(`${KV}put`, { key: b64("before restart"), value: b64(mode) });
  recorder.watchOpen("quiet");
  await recorder.watchDrain("quiet");
  recorder.watchClose("quiet");
  await recorder.restart(mode);
}

export function b64(text: string): string {
  return Buffer.from(text, "latin1").toString("base64");
}

/** The range end for all keys with this prefix. Each character is one byte. */
export function prefixEnd(prefix: string): string {
  for (let i = prefix.length - 1; i >= 0; i -= 1) {
    const code = prefix.charCodeAt(i);
    if (code < 0xff) return prefix.slice(0, i) + String.fromCharCode(code + 1);
  }
  return "\0";
}

export interface RequestRange {
  readonly key: string;
  readonly range_end?: string;
}

export const keyOf = (key: string): RequestRange => ({ key: b64(key) });
export const rangeOf = (key: string, end: string): RequestRange => ({ key: b64(key), range_end: b64(end) });
export const prefixOf = (prefix: string): RequestRange => rangeOf(prefix, prefixEnd(prefix));
export const EVERYTHING: RequestRange = rangeOf("\0", "\0");

export const KV = "/v3/kv/";
export const LEASE = "/v3/lease/";
