/**
 * Expiry of simple tokens (etcd server/auth/simple_token.go): 300 s after their last use on this member, by its own
 * clock. Tokens are replicated, but their expiry is not.
 */
import type { Micros } from "../../../../base/units.ts";
import { predates } from "../../../../sim/process.ts";
import { type GrpcMetadata, PROBE_TOKEN } from "../api/methods.ts";
import type { MemberCore } from "./core.ts";

/** Never equal to a real token. */
const RUN_OUT = "";

export interface TokensCheckpoint {
  readonly usedAt: readonly (readonly [string, Micros])[];
}

export class TokenExpiry {
  readonly #core: MemberCore;
  /** When each was last used here, by the monotonic clock. */
  readonly #usedAt = new Map<string, Micros>();

  constructor(core: MemberCore) {
    this.#core = core;
  }

  /** Called on every member when a token is issued. */
  made(token: string, now: Micros): void {
    this.#usedAt.set(token, now);
  }

  /** Refreshes the call's token, or replaces it with an invalid one if it has expired. */
  used(metadata: GrpcMetadata, now: Micros): GrpcMetadata {
    const { token } = metadata;
    if (token === null || !this.#core.state.auth.enabled) return metadata;
    if (token === PROBE_TOKEN) return predates(9, this.#core) ? { ...metadata, token: RUN_OUT } : metadata;
    const last = this.#usedAt.get(token);
    if (last !== undefined && now - last >= this.#core.config.authTokenTtl) return { ...metadata, token: RUN_OUT };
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
