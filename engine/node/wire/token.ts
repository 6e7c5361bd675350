/** The token in a request's `token` or `authorization` header. */
import { PROBE_TOKEN } from "../../systems/etcd/core/api/methods.ts";
import { type EtcdRelease, rulesOf } from "../../systems/etcd/core/releases.ts";

const BEARER = "Bearer ";

export function tokenIn(header: string | undefined, release: EtcdRelease): string | null {
  if (header === undefined) return null;
  const token = rulesOf(release).bearerTokens && header.startsWith(BEARER) ? header.slice(BEARER.length) : header;
  // The empty token is invalid, like any other that no member gave out.
  return token === PROBE_TOKEN ? "" : token;
}
