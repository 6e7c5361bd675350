/** ZooKeeper's part of the view: what each log entry means, and how each client stands to its session. */
import type { Micros } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { LogEntryView, StackTables } from "../contract/stack/view.ts";

export interface ZooKeeperEntry extends LogEntryView {
  /** The command as the trace names it, such as `create /locks`. Empty for an entry of Raft's own. */
  readonly label: string;
  /** The znodes that it asks to change. Once it is applied, those that it has changed, if any. */
  readonly keys: readonly string[];
  /** It was applied, and could not create or delete its znode. */
  readonly hasFailed?: true;
  /** Raft may lose a proposal, so its member has made this one a second time. */
  readonly isRepeat?: true;
}

/** What a client's library knows. The servers may know better. */
export interface LibraryView {
  readonly id: ProcessId;
  /** Null while it has no connection with a session. */
  readonly connectedAt: Micros | null;
  /** When it last lost such a connection. */
  readonly disconnectedAt: Micros | null;
  /** When it last heard that its session had expired. */
  readonly expiredAt?: Micros;
  readonly pingedAt: Micros;
}

export interface ZooKeeperView extends StackTables {
  readonly entries: ReadonlyMap<string, ZooKeeperEntry>;
  readonly libraries: ReadonlyMap<ProcessId, LibraryView>;
}

declare module "../../trace/part.ts" {
  interface PartViews {
    zookeeper: ZooKeeperView;
  }
}
