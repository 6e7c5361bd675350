/** The request and response messages between a register client and a member. */
import type { Reason } from "../raft/events.ts";

export interface RegisterMessage {
  readonly type: "request";
  /** The client's id for the request. */
  readonly request: number;
  readonly body: unknown;
}

export type Response =
  | { readonly type: "answer"; readonly request: number; readonly answer: unknown }
  /** The request was not executed and never will be. */
  | { readonly type: "refused"; readonly request: number; readonly why: Reason };
