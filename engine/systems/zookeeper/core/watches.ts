/**
 * A member's watches for its own clients (ZooKeeper's two WatchManagers, for data and for children).
 *
 * Watches are not replicated, and last only as long as the connection. A standard watch fires once; a persistent one
 * stays until it is removed. Whether both can coexist on one path depends on the release.
 */
import type { ConnectionId } from "../../../bus/process.ts";
import type { WatcherMode, WatcherType, WatchEvent, WatchEventType, WatchList, Zxid } from "./api.ts";
import { nodeKey, parentOf, pathAndParents } from "./path.ts";
import type { ZnodeChange, Tree } from "./tree.ts";
import type { ZkRules } from "./releases.ts";

/** A watch event for one connection. */
export interface WatchNotification {
  readonly connection: ConnectionId;
  readonly event: WatchEvent;
}

type Watchers = Map<ConnectionId, readonly WatcherMode[]>;

export interface WatchSet {
  readonly path: string;
  readonly kind: "data" | "children";
  readonly connection: ConnectionId;
  readonly mode: WatcherMode;
}

export class ZkWatchManager {
  readonly #data = new Map<string, Watchers>();
  readonly #children = new Map<string, Watchers>();
  readonly #rules: ZkRules;

  constructor(rules: ZkRules) {
    this.#rules = rules;
  }

  watchData(path: string, connection: ConnectionId, mode: WatcherMode = "standard"): void {
    this.#add(this.#data, path, connection, mode);
  }

  watchChildren(path: string, connection: ConnectionId, mode: WatcherMode = "standard"): void {
    this.#add(this.#children, path, connection, mode);
  }

  /** Adds a watch that stays until removed: on the node and its children, or on its whole subtree if `recursive`. */
  addWatch(path: string, connection: ConnectionId, mode: "persistent" | "recursive"): void {
    if (mode === "persistent" || !this.#rules.watchModesCoexist) this.watchChildren(path, connection, mode);
    this.watchData(path, connection, mode);
  }

  /** Removes a watch, and returns whether it existed. */
  remove(path: string, connection: ConnectionId, type: WatcherType): boolean {
    const named = type === "data" || type === "children" ? "standard" : type;
    const mode = this.#rules.watchesRemovedByMode ? named : "any";
    const child = type !== "data" && drop(this.#children, path, connection, mode);
    const data = type !== "children" && drop(this.#data, path, connection, mode);
    return child || data;
  }

  /** Removes and returns the watches of a closed connection. */
  forget(connection: ConnectionId): readonly WatchSet[] {
    const lost = this.all().filter((watch) => watch.connection === connection);
    for (const { path } of lost) this.remove(path, connection, "any");
    return lost;
  }

  /** Returns the notifications for a change, in delivery order, and consumes the standard watches. */
  trigger({ type, path }: ZnodeChange): readonly WatchNotification[] {
    if (type === "NodeDataChanged") return this.#fire(this.#data, path, type, NOBODY);
    const parent = nodeKey(parentOf(path) ?? "");
    const own = this.#fire(this.#data, path, type, NOBODY);
    const notified = new Set(own.map(({ connection }) => connection));
    const also = type === "NodeDeleted" ? this.#fire(this.#children, path, type, notified) : [];
    return [...own, ...also, ...this.#fire(this.#children, parent, "NodeChildrenChanged", NOBODY)];
  }

  /** Re-registers watches after a reconnect. Those whose node changed since `lastZxid` fire at once. */
  set(list: WatchList & { readonly lastZxid: Zxid }, connection: ConnectionId, tree: Tree): readonly WatchEvent[] {
    const { data, exist, child, persistent, recursive, lastZxid } = list;
    const events: WatchEvent[] = [];
    for (const path of data) {
      const stat = tree.stat(path);
      if (stat === null) events.push({ type: "NodeDeleted", path });
      else if (stat.mzxid > lastZxid) events.push({ type: "NodeDataChanged", path });
      else this.watchData(path, connection);
    }
    for (const path of exist) {
      if (tree.stat(path) === null) this.watchData(path, connection);
      else events.push({ type: "NodeCreated", path });
    }
    for (const path of child) {
      const stat = tree.stat(path);
      if (stat === null) events.push({ type: "NodeDeleted", path });
      else if (stat.pzxid > lastZxid) events.push({ type: "NodeChildrenChanged", path });
      else this.watchChildren(path, connection);
    }
    for (const path of persistent) this.addWatch(path, connection, "persistent");
    for (const path of recursive) this.addWatch(path, connection, "recursive");
    return events;
  }

  all(): WatchSet[] {
    return [...entries(this.#data, "data"), ...entries(this.#children, "children")];
  }

  load(watches: readonly WatchSet[]): void {
    for (const { path, kind, connection, mode } of watches) {
      this.#add(kind === "data" ? this.#data : this.#children, path, connection, mode);
    }
  }

  #add(table: Map<string, Watchers>, path: string, connection: ConnectionId, mode: WatcherMode): void {
    const watchers: Watchers = table.get(path) ?? new Map();
    const kept = this.#rules.watchModesCoexist ? (watchers.get(connection) ?? []) : [];
    table.set(path, watchers.set(connection, kept.includes(mode) ? kept : [...kept, mode]));
  }

  #fire(
    table: Map<string, Watchers>,
    path: string,
    type: WatchEventType,
    notified: ReadonlySet<ConnectionId>,
  ): readonly WatchNotification[] {
    const hearing = new Set<ConnectionId>();
    for (const at of pathAndParents(path)) {
      const watchers = table.get(at);
      if (watchers === undefined) continue;
      for (const [connection, modes] of watchers) {
        if (modes.some((mode) => (mode === "recursive" ? type !== "NodeChildrenChanged" : at === path)))
          hearing.add(connection);
        if (at === path) drop(table, path, connection, "standard");
      }
    }
    return [...hearing]
      .filter((connection) => !notified.has(connection))
      .map((connection) => ({ connection, event: { type, path } }));
  }
}

const NOBODY: ReadonlySet<ConnectionId> = new Set();

function drop(
  table: Map<string, Watchers>,
  path: string,
  connection: ConnectionId,
  mode: WatcherMode | "any",
): boolean {
  const watchers = table.get(path);
  const modes = watchers?.get(connection);
  if (watchers === undefined || modes === undefined) return false;
  const left = mode === "any" ? [] : modes.filter((one) => one !== mode);
  if (left.length > 0) watchers.set(connection, left);
  else watchers.delete(connection);
  if (watchers.size === 0) table.delete(path);
  return left.length < modes.length;
}

function entries(table: Map<string, Watchers>, kind: "data" | "children"): WatchSet[] {
  return [...table].flatMap(([path, watchers]) =>
    [...watchers].flatMap(([connection, modes]) => modes.map((mode) => ({ path, kind, connection, mode }))),
  );
}
