/**
 * Waits until every key under a prefix with a create revision up to `maxCreateRevision` is deleted. Lock waiters and
 * election candidates queue this way. Each watches only its immediate predecessor, so a release wakes one waiter (etcd
 * client/v3/concurrency/key.go).
 */
import { unreachable } from "../../../../base/assert.ts";
import type { Bytes } from "../api/bytes.ts";
import type { ResponseHeader } from "../api/messages.ts";
import { answerOf, byCreate, call, type RoutineReply, type RoutineTransition } from "./routine.ts";

export interface WaitState {
  readonly prefix: Bytes;
  readonly maxCreateRevision: number;
  /** The watched key, and the revision of the get that found it. Null while the get is in flight. */
  readonly watching: { readonly key: Bytes; readonly createRevision: number; readonly revision: number } | null;
}

/** The header of the get that found no predecessor. */
export type WaitResult = ResponseHeader | null;

export function beginWait(prefix: Bytes, maxCreateRevision: number): RoutineTransition<WaitState, WaitResult> {
  return ask({ prefix, maxCreateRevision, watching: null });
}

export function waitDeletes(state: WaitState, reply: RoutineReply): RoutineTransition<WaitState, WaitResult> {
  switch (reply.type) {
    case "answer": {
      const { kvs, header } = answerOf("KV/Range", reply);
      const [last] = kvs;
      if (last === undefined) return { state, step: { type: "done", result: header } };
      const revision = header?.revision ?? 0;
      return {
        state: { ...state, watching: { key: last.key, createRevision: last.createRevision, revision } },
        step: { type: "watch", key: last.key, rangeEnd: "", startRevision: revision },
      };
    }
    case "events":
      if (reply.events.some(({ type }) => type === "DELETE")) return ask({ ...state, watching: null });
      return { state, step: { type: "watch-on" } };
    case "error":
    case "watch-ended":
      return { state, step: { type: "failed", error: reply.error } };
    default:
      return unreachable(reply);
  }
}

function ask(state: WaitState): RoutineTransition<WaitState, WaitResult> {
  return { state, step: call("KV/Range", byCreate(state.prefix, "last", state.maxCreateRevision)) };
}
