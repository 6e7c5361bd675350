/** `etcdctl lock`: holds a lock until Ctrl-C, or while a program runs. */
import type { RangeResponse } from "../../api/messages.ts";
import type { EtcdTicket } from "../../client/channel.ts";
import { SESSION_TTL } from "../../concurrency/client.ts";
import { runOlderProgram } from "../../shell/older-programs.ts";
import { command, type Ctl, EXIT, type CtlOutcome } from "../ctl.ts";

/**
 * The phases of `lock`:
 *
 *     session   wait for the lease grant
 *     lock      wait to acquire the lock
 *     look      read the session's key
 *     hold      hold the lock until Ctrl-C or the end of the session
 *     run       hold the lock until the program ends
 *     release   delete the key, then exit with `code`
 */
interface State {
  readonly pc: "session" | "lock" | "look" | "hold" | "run" | "release";
  readonly session: number;
  /** The concurrency task of the `lock` or `release` step. */
  readonly task: number;
  readonly ticket: EtcdTicket | null;
  /** The error of the program that ran under the lock, if it failed. */
  readonly error: string | null;
  readonly code?: number;
  /** The session ended before the lock key was printed. */
  readonly expired: boolean;
}

export const lock = command<State>({
  needs: "client",
  check: (ctl) => {
    if (ctl.words.length === 0)
      ctl.fail(EXIT.badArgs, "lock takes a lock name argument and an optional command to execute");
  },
  start: (ctl) => {
    const ttl = ctl.number("ttl");
    const session = ctl.concurrency.session({ ttl: ttl > 0 ? ttl : SESSION_TTL });
    return { pc: "session", session, task: 0, ticket: null, error: null, expired: false };
  },
  on: (ctl, state, outcome) => {
    switch (outcome.type) {
      case "session":
        return { ...state, pc: "lock", task: ctl.concurrency.lock(state.session, ctl.bytes(0)) };
      case "session-failed":
        return ctl.fail(EXIT.error, outcome.error);
      case "session-ended":
        return state.pc === "hold" ? ctl.fail(EXIT.error, "session expired") : { ...state, expired: true };
      case "locked":
        return ctl.words.length > 1 ? run(ctl, state, outcome) : readLockKey(ctl, state, outcome);
      case "unlocked":
        return state.error === null ? ctl.exit() : ctl.fail(state.code ?? EXIT.error, state.error);
      case "program-exit": {
        const { code } = outcome;
        const failure = code !== 0 && { error: `exit status ${code}`, ...(ctl.rules.ownModule && { code }) };
        return { ...state, ...failure, pc: "release", task: ctl.concurrency.unlock(state.task) };
      }
      case "task-failed":
        return ctl.fail(EXIT.error, state.error ?? outcome.error);
      case "failed":
        return outcome.ticket === state.ticket ? ctl.fail(EXIT.error, outcome.error) : state;
      case "answer":
        return outcome.ticket === state.ticket ? onLockKeyRead(ctl, state, outcome.body as RangeResponse) : state;
      default:
        return state;
    }
  },
  isBlocking: (ctl, { pc, task }) =>
    ctl.words.length === 1 && (pc === "hold" || (pc === "lock" && ctl.concurrency.isQueued(task))),
  isQueued: (ctl, { pc, task }) => ctl.words.length > 1 && pc === "lock" && ctl.concurrency.isQueued(task),
  interrupt: (ctl, state, signal) => {
    switch (state.pc) {
      case "session":
        return null;
      case "lock":
        ctl.concurrency.abandon(state.task);
        return state;
      case "look":
        return ctl.fail(EXIT.error, "context canceled");
      case "hold":
        return { ...state, pc: "release", task: ctl.concurrency.unlock(state.task) };
      case "run":
        return { ...state, pc: "release", error: `signal: ${signal}`, task: ctl.concurrency.unlock(state.task) };
      case "release":
        return state;
    }
  },
});

type AcquiredLock = Extract<CtlOutcome, { readonly type: "locked" }>;

function readLockKey(ctl: Ctl, state: State, { key }: AcquiredLock): State {
  return { ...state, pc: "look", ticket: ctl.call("KV/Range", { key }, { deadline: null }) };
}

function run(ctl: Ctl, state: State, { key, ownRevision, task }: AcquiredLock): State {
  const env = { ...ctl.env, ETCD_LOCK_KEY: key, ETCD_LOCK_REV: String(ownRevision) };
  if (ctl.spawn(ctl.words.slice(1), env)) return { ...state, pc: "run", task };
  const ran = runOlderProgram(ctl.words.slice(1), () => env);
  ctl.print(ran.stdout);
  return { ...state, pc: "release", error: ran.error, task: ctl.concurrency.unlock(task) };
}

function onLockKeyRead(ctl: Ctl, state: State, response: RangeResponse): State {
  if (response.kvs.length === 0) return ctl.fail(EXIT.error, "lock lost on init");
  ctl.show({ type: "get", response });
  return state.expired ? ctl.fail(EXIT.error, "session expired") : { ...state, pc: "hold" };
}
