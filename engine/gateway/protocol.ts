/** What passes between the ports and the world, in one process or as JSON over the page's socket. */
import type { Bytes } from "../systems/etcd/core/api/bytes.ts";
import type { EtcdError } from "../systems/etcd/core/api/errors.ts";
import type { Release } from "../systems/etcd/core/releases.ts";
import type { CommandOf, ProcessId } from "../sim/command.ts";

export type ClientMessage = CommandOf<"outside">;

export type ServerMessage =
  /** The first pong of a connection says that the member serves it. */
  | { readonly is: "pong" | "closed"; readonly connection: number }
  /** `weight`: what it takes of a watch's window. */
  | {
      readonly is: "message";
      readonly connection: number;
      readonly call: number;
      readonly bytes: Bytes;
      readonly weight: number;
    }
  | { readonly is: "end"; readonly connection: number; readonly call: number; readonly error: EtcdError | null }
  /** So many of the things that were said are dealt with: the ports read on. */
  | { readonly is: "taken"; readonly count: number }
  /** The slots that new processes should avoid from here on. */
  | { readonly is: "faulted"; readonly slots: readonly ProcessId[] }
  /** Which etcd answers from here on. */
  | { readonly is: "release"; readonly release: Release };

export interface GatewayStatus {
  /** Of real programs, now; the view also has those that are replayed. */
  readonly connections: number;
  /** `past`: it stands still at an earlier moment. The others are of the page's socket. */
  readonly door: "open" | "past" | "opening" | "replaced" | "ended";
  /** The slots in which a process suffers a fault that was there before it connected. */
  readonly inherited: readonly ProcessId[];
}

/** WebSocket's code for the page whose place a newer one has taken. */
export const REPLACED = 4_000;
