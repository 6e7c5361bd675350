/** A console's configuration, and the events that it adds to the trace. */
import type { ProcessId } from "../../../../bus/command.ts";
import type { Bytes } from "../api/bytes.ts";
import type { EtcdRelease } from "../releases.ts";
import type { ConsoleMessage } from "../shell/messages.ts";
import type { BackupsEvent } from "./server/starter.ts";

export interface ConsoleConfig {
  /** Maps each `host:port` to its process. */
  readonly addresses: Readonly<Record<string, ProcessId>>;
  /** The default for `--endpoints`; null keeps etcdctl's own default. */
  readonly endpoints: string | null;
  readonly release: EtcdRelease;
  /** The run's terminals in order. Default: only this one. */
  readonly terminals?: readonly ProcessId[];
}

export type ConsoleEvent =
  /** `text` is a byte string. `said` is set for the console's own messages, so that the UI can translate them. */
  | {
      readonly type: "console-output";
      readonly stream: "stdout" | "stderr";
      readonly text: Bytes;
      readonly said?: ConsoleMessage;
    }
  /** Typed text was consumed, either at the prompt or by a running or incomplete command. */
  | { readonly type: "console-read"; readonly by: "prompt" | "command"; readonly text: string }
  /** The number of unread lines, and whether a command is incomplete. */
  | { readonly type: "console-waits"; readonly lines: number; readonly isOpen: boolean }
  | { readonly type: "console-started"; readonly args: readonly string[] }
  /** The running command does not end by itself. */
  | { readonly type: "console-blocks" }
  /** Whether lines wait for a free terminal. */
  | { readonly type: "console-parked"; readonly isParked: boolean }
  | BackupsEvent
  | { readonly type: "console-exit"; readonly code: number };

declare module "../../../../bus/events.ts" {
  interface Events {
    console: ConsoleEvent;
  }
}
