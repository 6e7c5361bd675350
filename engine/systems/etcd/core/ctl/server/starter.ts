/**
 * Starts members for the console and reports the result. A start requested by the UI runs beside the foreground
 * command, as if from a second terminal, so a watch can stay open across a restore.
 */
import type { ProcessId } from "../../../../../bus/command.ts";
import type { LaunchResult } from "../../../../../bus/launch.ts";
import type { Out } from "../../../../../bus/process.ts";
import type { Files } from "../../shell/files.ts";
import type { ConsoleMessage } from "../../shell/messages.ts";
import { isBackup } from "../snapshot-file.ts";
import { handOver, waitingFolders } from "./data-dir.ts";
import { type StartContext, startOf } from "./start.ts";

/** The snapshots and restored directories available. Emitted when they change. */
export interface BackupsEvent {
  readonly type: "console-backups";
  readonly backups: readonly string[];
  readonly folders: readonly string[];
}

export interface StarterState {
  /** Starts whose machines have not answered yet, oldest first. */
  readonly asked: readonly { readonly folder: string | null; readonly byShell: boolean }[];
  readonly lastEmitted: BackupsEvent;
}

interface Terminal {
  readonly say: (message: ConsoleMessage) => void;
  readonly print: (text: string, byShell: boolean) => void;
  /** Ends the command that the shell is waiting for. */
  readonly exit: (code: number) => void;
}

export class Starter {
  state: StarterState = { asked: [], lastEmitted: { type: "console-backups", backups: [], folders: [] } };
  readonly #out: Out;
  readonly #terminal: Terminal;

  constructor(out: Out, terminal: Terminal) {
    this.#out = out;
    this.#terminal = terminal;
  }

  start(args: readonly string[], surroundings: StartContext, byShell: boolean): void {
    const start = startOf(args, surroundings);
    if ("launch" in start) {
      this.state = { ...this.state, asked: [...this.state.asked, { folder: start.folder, byShell }] };
      return this.#out.launch?.(start.launch);
    }
    if ("said" in start) this.#terminal.say(start.said);
    else this.#terminal.print(start.printed, byShell);
    if (byShell) this.#terminal.exit("code" in start ? start.code : 0);
  }

  onLaunchResult(machine: ProcessId, launched: LaunchResult, files: Files): void {
    const [first, ...asked] = this.state.asked;
    if (first === undefined) return;
    this.state = { ...this.state, asked };
    const failed = launched === "already-running" || launched === "no-data";
    if (!failed && first.folder !== null) handOver(files, first.folder);
    this.emitBackups(files);
    this.#terminal.say({ rule: `server-${launched}`, figures: { machine } });
    if (first.byShell) this.#terminal.exit(failed ? 1 : 0);
  }

  emitBackups(files: Files): void {
    const backups = files.names().filter((name) => isBackup(files.read(name) ?? ""));
    const lastEmitted: BackupsEvent = { type: "console-backups", backups, folders: waitingFolders(files) };
    if (JSON.stringify(lastEmitted) === JSON.stringify(this.state.lastEmitted)) return;
    const folder = lastEmitted.folders.find((name) => !this.state.lastEmitted.folders.includes(name));
    if (folder !== undefined) this.#terminal.say({ rule: "server-restored", figures: { folder } });
    this.state = { ...this.state, lastEmitted };
    this.#out.emit?.(lastEmitted);
  }
}
