/** The input of etcdctl's printers: a response, plus the arguments that simple output repeats. */
import type { Bytes } from "../../api/bytes.ts";
import type { LeaseId, MemberId } from "../../api/ids.ts";
import type * as m from "../../api/messages.ts";
import type { Of } from "../../api/proto.ts";
import type { ToolRules } from "../rules.ts";

/** The result of a role or user change, whose response has only a header. */
export type AuthChange =
  | { readonly action: "role-add" | "role-delete" | "role-grant-permission"; readonly role: string }
  | { readonly action: "role-revoke-permission"; readonly role: string; readonly key: Bytes; readonly end: Bytes }
  | { readonly action: "user-add" | "user-delete"; readonly user: string }
  | { readonly action: "user-passwd" }
  | { readonly action: "user-grant-role" | "user-revoke-role"; readonly user: string; readonly role: string };

export interface EndpointHealth {
  readonly endpoint: string;
  readonly healthy: boolean;
  /** The duration in Go's format; empty if the endpoint was not probed. */
  readonly took: string;
  /** Empty if there was no error. */
  readonly error: string;
}

export interface SnapshotStatus {
  readonly hash: number;
  readonly revision: number;
  readonly totalKeys: number;
  readonly totalSize: number;
  /** The storage version. */
  readonly version: string;
}

export type Printable =
  | { readonly type: "get"; readonly response: m.RangeResponse }
  | { readonly type: "put"; readonly response: m.PutResponse }
  | { readonly type: "del"; readonly response: m.DeleteRangeResponse }
  | { readonly type: "txn"; readonly response: m.TxnResponse }
  | { readonly type: "watch"; readonly response: m.WatchResponse }
  | { readonly type: "grant"; readonly response: m.LeaseGrantResponse }
  | { readonly type: "revoke"; readonly response: m.LeaseRevokeResponse; readonly id: LeaseId }
  | { readonly type: "time-to-live"; readonly response: m.LeaseTimeToLiveResponse; readonly keys: boolean }
  | { readonly type: "leases"; readonly response: m.LeaseLeasesResponse }
  | { readonly type: "keep-alive"; readonly response: m.LeaseKeepAliveResponse }
  | { readonly type: "alarm"; readonly response: m.AlarmResponse }
  | { readonly type: "auth-status"; readonly response: Of<typeof m.AuthStatusResponse> }
  | { readonly type: "downgrade"; readonly response: Of<typeof m.DowngradeResponse>; readonly action: string }
  | { readonly type: "file-hash"; readonly hash: number; readonly revision: number; readonly compactRevision: number }
  | { readonly type: "member-add"; readonly response: Of<typeof m.MemberAddResponse> }
  | { readonly type: "member-remove"; readonly response: Of<typeof m.MemberRemoveResponse>; readonly id: MemberId }
  | { readonly type: "member-update"; readonly response: Of<typeof m.MemberUpdateResponse>; readonly id: MemberId }
  | { readonly type: "member-promote"; readonly response: Of<typeof m.MemberPromoteResponse>; readonly id: MemberId }
  | { readonly type: "member-list"; readonly response: Of<typeof m.MemberListResponse> }
  | { readonly type: "health"; readonly list: readonly EndpointHealth[] }
  | {
      readonly type: "status";
      readonly list: readonly { readonly endpoint: string; readonly response: m.StatusResponse }[];
    }
  | {
      readonly type: "hash";
      readonly list: readonly { readonly endpoint: string; readonly response: m.HashKVResponse }[];
    }
  | { readonly type: "move-leader"; readonly from: MemberId; readonly to: MemberId }
  | { readonly type: "snapshot"; readonly status: SnapshotStatus }
  | ({ readonly type: "auth-change"; readonly header: m.ResponseHeader | null } & AuthChange)
  | { readonly type: "role-get"; readonly response: Of<typeof m.AuthRoleGetResponse>; readonly role: string }
  | { readonly type: "role-list"; readonly response: Of<typeof m.AuthRoleListResponse> }
  | { readonly type: "user-get"; readonly response: Of<typeof m.AuthUserGetResponse>; readonly user: string }
  | { readonly type: "user-list"; readonly response: Of<typeof m.AuthUserListResponse> };

/** Output options. */
export interface Style {
  readonly format: Format;
  readonly hex: boolean;
  readonly valueOnly: boolean;
  readonly rules: ToolRules;
}

export const FORMATS = ["simple", "fields", "json", "table", "protobuf"] as const;
export type Format = (typeof FORMATS)[number];

export type Text = { readonly type: "text"; readonly stdout: Bytes; readonly stderr: Bytes };

/** A printer's result: text, `unsupported` for this response type, or a panic of the real tool. */
export type Rendered = Text | { readonly type: "unsupported"; readonly why?: string } | { readonly type: "panic" };

export const UNSUPPORTED: Rendered = { type: "unsupported" };
/** The real tool dereferences nil here. */
export const PANIC: Rendered = { type: "panic" };
export const text = (stdout: Bytes, stderr: Bytes = ""): Rendered => ({ type: "text", stdout, stderr });
