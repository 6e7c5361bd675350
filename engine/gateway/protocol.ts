/** Messages between the TCP ports and the simulation, passed in-process or as JSON over the page's WebSocket. */
import type { CommandOf, ProcessId } from "../bus/command.ts";
import type { Bytes } from "../systems/etcd/core/api/bytes.ts";
import type { EtcdError } from "../systems/etcd/core/api/errors.ts";
import type { EtcdRelease } from "../systems/etcd/core/releases.ts";

export type GatewayInput = CommandOf<"outside">;

export type GatewayOutput =
  /** The first pong of a connection means that the member has accepted it. */
  | { readonly is: "pong" | "goaway" | "closed"; readonly connection: number }
  /** `weight`: the bytes that it uses of a watch's flow-control window. */
  | {
      readonly is: "message";
      readonly connection: number;
      readonly call: number;
      readonly bytes: Bytes;
      readonly weight: number;
    }
  | { readonly is: "end"; readonly connection: number; readonly call: number; readonly error: EtcdError | null }
  /** Number of inputs processed, used for backpressure. */
  | { readonly is: "taken"; readonly count: number }
  /** The slots that new processes should avoid from here on. */
  | { readonly is: "faulted"; readonly slots: readonly ProcessId[] }
  /** The etcd release being simulated. */
  | { readonly is: "release"; readonly release: EtcdRelease };

export interface GatewayStatus {
  /** Number of live external connections. The view also shows replayed ones. */
  readonly connections: number;
  /** `past`: the run is paused at an earlier position. The other values are states of the page's WebSocket. */
  readonly state: "open" | "past" | "opening" | "replaced" | "ended";
  /** The slots whose process inherited a fault that was injected before it connected. */
  readonly inherited: readonly ProcessId[];
  /** Whether the clients send too many requests for anyone to follow them on screen. */
  readonly isBusy: boolean;
}

/** The WebSocket close code sent to a page that a newer page has replaced. */
export const REPLACED = 4_000;
