/** The page's handle on an engine. Comlink promises never settle if the worker is dead, so calls have a timeout. */
import type { Coordinator, RunSpec } from "../../../engine/index.ts";

export { yieldToEventLoop } from "../../../engine/worker/time-slices.ts";

/** Each of these bundles contains the one before it. */
const ETCD_BUNDLES = ["etcd", "etcd-console", "systems"] as const;

/** The worker bundle: Raft alone, etcd and its locks, the same with etcdctl and the shell, or every system. */
export type EngineBundleName = "register" | (typeof ETCD_BUNDLES)[number];

/** These bundles only run their system. They cannot draw a diagram or record a replay. */
export const hasOnlyEtcd = (name: EngineBundleName | undefined): boolean => name === "etcd" || name === "etcd-console";

function smallestBundleFor({ config: { lab, system = "register", etcd } }: RunSpec): EngineBundleName {
  if (lab !== undefined) return lab.system.startsWith("etcd-") && lab.source === undefined ? "etcd" : "systems";
  if (system === "register") return "register";
  if (etcd?.outside !== undefined) return "systems";
  return etcd?.console === true ? "etcd-console" : "etcd";
}

/** The smallest bundle that runs this. @param running a page that has a larger bundle needs no other download */
export function programFor(spec: RunSpec, running?: EngineBundleName): EngineBundleName {
  const needed = smallestBundleFor(spec);
  if (needed === "register" || running === undefined || running === "register") return needed;
  return ETCD_BUNDLES.indexOf(running) > ETCD_BUNDLES.indexOf(needed) ? running : needed;
}

export interface Engine {
  readonly name: EngineBundleName;
  readonly coordinator: Coordinator;
  /** Why the engine runs on the main thread. Null if it runs in a worker. */
  readonly inPageBecause: string | null;
  /** The worker's last error, which is the likely cause of a timeout. */
  readonly lastError: () => string | null;
  readonly dispose: () => void;
}

export type Connect = (name: EngineBundleName) => Promise<Engine>;

/** How long a link is replayed before its run is first shown, and then between progress updates. */
export const PROGRESS_INTERVAL_MS = 200;
/**
 * The timeout is long, because a busy machine takes many seconds to start a worker and a long run is replayed in one
 * call. A broken worker nearly always reports an error.
 */
const TIMEOUT_S = 120;
/** The timeout if the worker has reported an error during the call. */
const TIMEOUT_AFTER_ERROR_S = 10;

/** The engine failed to start, threw, or timed out. */
export class EngineFailure extends Error {
  override readonly name = "EngineFailure";
}

/**
 * Rejects with an `EngineFailure` on timeout. It counts timer ticks instead of reading the clock, so that a sleeping
 * laptop or a background tab does not look like a dead engine.
 */
export async function withTimeout<T>(answer: Promise<T>, lastError: () => string | null): Promise<T> {
  let timer: ReturnType<typeof setInterval> | undefined;
  const known = lastError(); // an earlier error, which the worker survived
  const silence = new Promise<never>((_resolve, reject) => {
    let ticks = 0;
    timer = setInterval(() => {
      ticks += 1;
      if (ticks >= (lastError() === known ? TIMEOUT_S : TIMEOUT_AFTER_ERROR_S))
        reject(new EngineFailure(lastError() ?? `no answer for ${ticks} s`));
    }, 1_000);
  });
  try {
    return await Promise.race([answer, silence]);
  } finally {
    clearInterval(timer);
  }
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? `${error.name}: ${error.message}` : String(error);
}
