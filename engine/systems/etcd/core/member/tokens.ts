/**
 * Expiry of simple tokens, etcd's default auth tokens (etcd server/auth/simple_token.go). A token expires 300 s after
 * its last use on this member, by this member's clock. Tokens are replicated, but their expiry is not.
 */
import type { Micros } from "../../../../base/units.ts";
import { predates } from "../../../../bus/engine-rules.ts";
import { type GrpcMetadata, PROBE_TOKEN } from "../api/methods.ts";
import { RULES } from "../engine-rules.ts";
import type { MemberCore } from "./core.ts";

/** Replaces an expired token. It never equals a real token. */
const EXPIRED_TOKEN = "";

export interface TokensCheckpoint {
  readonly usedAt: readonly (readonly [string, Micros])[];
}

export class TokenExpiry {
  readonly #core: MemberCore;
  /** The monotonic time at which each token was last used on this member. */
  readonly #usedAt = new Map<string, Micros>();

  constructor(core: MemberCore) {
    this.#core = core;
  }

  /** Called on every member when a token is issued. */
  onIssue(token: string, now: Micros): void {
    this.#usedAt.set(token, now);
  }

  /** Refreshes the call's token, or replaces it with an invalid one if it has expired. */
  refresh(metadata: GrpcMetadata, now: Micros): GrpcMetadata {
    const { token } = metadata;
    if (token === null || !this.#core.state.auth.enabled) return metadata;
    if (token === PROBE_TOKEN)
      return predates(RULES.probesBypassInterceptors, this.#core) ? { ...metadata, token: EXPIRED_TOKEN } : metadata;
    const last = this.#usedAt.get(token);
    if (last !== undefined && now - last >= this.#core.config.authTokenTtl)
      return { ...metadata, token: EXPIRED_TOKEN };
    this.#usedAt.set(token, now);
    return metadata;
  }

  checkpoint(): TokensCheckpoint {
    return { usedAt: [...this.#usedAt] };
  }

  resume({ usedAt }: TokensCheckpoint): void {
    for (const [token, at] of usedAt) this.#usedAt.set(token, at);
  }
}
