/** The view model of etcd's store: keys, their leases and watches, on one revision axis. */
import type { KeyChange, ProcessId } from "../../../../engine/index.ts";

export interface StoreModel {
  readonly revision: number;
  readonly compactRevision: number;
  readonly axis: RevisionAxis;
  readonly groups: readonly KeyGroup[];
  readonly watches: readonly WatchRow[];
  /** The keys and leases that the user follows. */
  readonly marks?: Readonly<Record<"key" | "lease", ReadonlySet<string>>> | undefined;
}

export interface RevisionAxis {
  readonly first: number;
  /** It may be later than the current revision, if the future is known. */
  readonly last: number;
  /** The width of a revision's column, as a fraction of the axis. The last column takes the remainder. */
  readonly column: number;
  /** CSS lengths of the columns beside the axis: key names, the next revision, and cards. */
  readonly widths: { readonly name: string; readonly next: string; readonly side: string };
  /** Key names stand above their bars. */
  readonly isNarrow?: boolean;
}

export type Change = Pick<KeyChange, "type" | "revision" | "createRevision" | "version" | "value">;

export interface KeyRow {
  readonly id: string;
  /** Oldest first. Empty for a key that will be written later. */
  readonly changes: readonly Change[];
}

/** Keys that share a lease, have none, or were deleted. */
export interface KeyGroup {
  readonly id: string;
  readonly kind: "no-lease" | "lease" | "deleted";
  readonly keys: readonly KeyRow[];
  /** A lease's card, or a plain label. */
  readonly side: CardModel | string;
  /** Shown instead of the keys if none has a row. */
  readonly placeholder?: string;
  /** The lease is about to expire, so the next revision will delete these keys. */
  readonly isNext?: boolean;
}

export interface WatchRow {
  readonly id: string;
  /** A key, a prefix that ends in "*", or a range. */
  readonly target: string;
  readonly isCancelled: boolean;
  /** Null until the watch has started. */
  readonly firstRevision: number | null;
  readonly events: readonly (Pick<Change, "type" | "revision"> & { readonly key: string })[];
  /** Later events were sent, but have not reached the client. */
  readonly receivedRevision: number;
  readonly card?: CardModel;
}

/** The card at the end of a row, for a lease or a watcher. */
export interface CardModel {
  readonly client: ProcessId | null;
  readonly lease: string | null;
  readonly name: string;
  readonly aside: string;
  /** The client's fault, which is shown instead of `aside`. */
  readonly fault: string | null;
  readonly tooltip?: string | undefined;
  readonly state: "alive" | "unrenewed" | "uncounted" | "ended" | "watching";
  readonly status: string;
  /** Follows the status if there is room. */
  readonly remark?: string;
  /** A third line, for a card that spans several rows. */
  readonly warning?: string;
  /** The fraction of a lease's TTL that is left. */
  readonly level?: number;
}

export interface StoreActions {
  readonly onKey?: (key: string) => void;
  readonly onCard?: (card: CardModel, element: HTMLElement, byKey: boolean) => void;
}
