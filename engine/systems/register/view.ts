/** The register's part of the view. The members, their logs and the clients' requests are in the general view. */
import type { LogEntryView, StackTables } from "../contract/stack/view.ts";

export interface RegisterEntry extends LogEntryView {
  /** The value that it writes, or its membership change. Empty for a no-op. */
  readonly label: string;
}

export interface RegisterView extends StackTables {
  readonly entries: ReadonlyMap<string, RegisterEntry>;
}

declare module "../../trace/part.ts" {
  interface PartViews {
    readonly register: RegisterView;
  }
}
