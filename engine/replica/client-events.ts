/** The trace events of the register's client. */
import type { Micros } from "../base/units.ts";
import type { Reason } from "../raft/events.ts";
import type { ProcessId } from "../bus/command.ts";

export type ClientStep = "idle" | "connect" | "send" | "await" | "back-off";

/** Why the client itself gave up. */
export type ClientReason =
  | { readonly rule: "connection-refused"; readonly member: ProcessId }
  | { readonly rule: "connection-reset"; readonly member: ProcessId }
  | { readonly rule: "connect-timeout"; readonly member: ProcessId; readonly timeout: Micros }
  | { readonly rule: "request-timeout"; readonly member: ProcessId; readonly timeout: Micros }
  | { readonly rule: "too-many-requests"; readonly limit: number };

/** `write-…` and `read-…` report a request's progress. A request with an unknown outcome may still take effect. */
export type ClientEvent =
  | {
      readonly type: "client-step";
      readonly step: ClientStep;
      readonly member: ProcessId | null;
      readonly request: number | null;
    }
  | {
      readonly type: "write-asked";
      readonly request: number;
      readonly value: string;
      readonly member: ProcessId | null;
      /** Set if the write does not wait for the request in progress, because it is `concurrent` or `immediate`. */
      readonly concurrent?: true;
    }
  | {
      readonly type: "read-asked";
      readonly request: number;
      readonly serializable: boolean;
      readonly member: ProcessId | null;
      readonly concurrent?: true;
    }
  | { readonly type: "request-sent"; readonly request: number; readonly member: ProcessId }
  | { readonly type: "write-done"; readonly request: number; readonly value: string }
  | { readonly type: "read-done"; readonly request: number; readonly value: string | null; readonly member: ProcessId }
  | {
      readonly type: "write-refused" | "write-unknown";
      readonly request: number;
      readonly value: string;
      readonly why: Reason | ClientReason;
    }
  | { readonly type: "read-refused" | "read-unknown"; readonly request: number; readonly why: Reason | ClientReason };

declare module "../bus/events.ts" {
  interface Events {
    client: ClientEvent;
  }
}
