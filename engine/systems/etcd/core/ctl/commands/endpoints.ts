/** Helpers for commands that call every endpoint: discovery with `--cluster`, and per-endpoint authentication. */
import { type EtcdError, errorName } from "../../api/errors.ts";
import type { ResponseOf } from "../../api/methods.ts";
import type { EtcdTicket } from "../../client/channel.ts";
import { type Ctl, errorText, EXIT, type CtlOutcome } from "../ctl.ts";
import { clientProblem } from "../connect.ts";

export type CallResult = Extract<CtlOutcome, { readonly type: "answer" | "failed" }>;

export function askList(ctl: Ctl): EtcdTicket {
  const problem = clientProblem(ctl);
  if (problem !== null) ctl.fail(EXIT.error, problem);
  return ctl.call("Cluster/MemberList", { linearizable: ctl.rules.membersByQuorum }, { deadline: ctl.deadline() });
}

export function noList(ctl: Ctl, error: EtcdError): never {
  return ctl.fail(EXIT.error, `failed to fetch endpoints from etcd cluster member list: ${errorText(error)}`);
}

export const clientUrls = (body: object): readonly string[] =>
  (body as ResponseOf<"Cluster/MemberList">).members.flatMap((member) => member.clientUrls);

/** Authenticates at one endpoint. Returns null if no user was given. */
export function logIn(ctl: Ctl, endpoint: string): EtcdTicket | null {
  if (ctl.user === null) return null;
  return ctl.call("Auth/Authenticate", ctl.user, { deadline: ctl.client.now + ctl.number("dial-timeout"), endpoint });
}

/** The error in a `logIn` result; null if the command may continue. */
export const refusalOf = (ending: CallResult): EtcdError | null =>
  ending.type === "failed" && errorName(ending.error) !== "AuthNotEnabled" ? ending.error : null;
