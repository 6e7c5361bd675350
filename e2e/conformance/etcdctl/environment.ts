/** The interface of the environment in which an etcdctl session runs: a real or simulated cluster, with consoles. */
import type { Micros } from "../../../engine/base/units.ts";
import type { Bytes } from "../../../engine/systems/etcd/core/api/bytes.ts";
import type { Tool } from "../../../engine/systems/etcd/core/ctl/tree/index.ts";
import type { Names } from "./normaliser.ts";

/** Spare machines for members that a session adds. */
export const SPARE = 3;

/** A console's output so far, and its command's exit code, which is null while the command runs. */
export interface Printed {
  readonly stdout: Bytes;
  readonly stderr: Bytes;
  readonly code: number | null;
}

/** Consoles are numbered from 0 and share one file system. Each runs one command at a time. */
export interface SessionEnvironment {
  readonly names: Names;
  /** @param stdin piped input, or null if the input is sent with `type` */
  run(console: number, args: readonly string[], stdin: Bytes | null, tool?: Tool): void;
  type(console: number, text: string): void;
  end(console: number): void;
  interrupt(console: number): void;
  /** Removes the console's machine without closing its connections. */
  vanish(console: number): void;
  printed(console: number): Printed;
  /** Waits until `condition` is true. Returns false on timeout. */
  until(condition: () => boolean, limit: Micros): Promise<boolean>;
  /** Waits until all running members agree on the leader and the applied index. */
  settle(): Promise<void>;
  /** Whether the lease (16 hexadecimal digits) is gone. */
  leaseGone(id: string): boolean | Promise<boolean>;
  kill(member: string): Promise<void>;
  restart(member: string): Promise<void>;
  /** Starts a newly added member for the first time. */
  join(member: string): Promise<void>;
  close(): Promise<void>;
}

export interface SessionHead {
  readonly session: string;
  readonly about?: string;
  /** The release of the tool and of the server. */
  readonly etcd?: string;
  readonly members: number;
  readonly server?: readonly string[];
}
