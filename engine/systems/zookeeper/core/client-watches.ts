/** The client's record of its watches, used to re-register them after a reconnect (ZooKeeper's ZKWatchManager). */
import type { WatchEvent, WatchList, ZkCall, ZkResponse } from "./api.ts";

const KINDS = ["data", "exist", "child", "persistent", "recursive"] as const;
type Kind = (typeof KINDS)[number];

export class ClientWatches {
  readonly #paths: Readonly<Record<Kind, Set<string>>> = {
    data: new Set(),
    exist: new Set(),
    child: new Set(),
    persistent: new Set(),
    recursive: new Set(),
  };

  /** Records the watch that a call leaves. `exists` on a missing node watches for its creation. */
  onResponse(call: ZkCall, answer: ZkResponse): void {
    const { data, exist, child, persistent, recursive } = this.#paths;
    if (call.call === "exists" && call.watch) {
      if (answer.err === "OK") data.add(call.path);
      else if (answer.err === "NoNode") exist.add(call.path);
    }
    if (answer.err !== "OK") return;
    if (call.call === "getData" && call.watch) data.add(call.path);
    if (call.call === "getChildren" && call.watch) child.add(call.path);
    if (call.call === "addWatch") (call.mode === "persistent" ? persistent : recursive).add(call.path);
    if (call.call !== "removeWatches") return;
    const kinds = {
      data: [data, exist],
      children: [child],
      persistent: [persistent],
      recursive: [recursive],
      any: Object.values(this.#paths),
    }[call.type];
    for (const paths of kinds) paths.delete(call.path);
  }

  /** Removes the one-time watches that an event consumes. */
  onWatchEvent({ type, path }: WatchEvent): void {
    const { data, exist, child } = this.#paths;
    if (type !== "NodeChildrenChanged") {
      data.delete(path);
      exist.delete(path);
    }
    if (type === "NodeChildrenChanged" || type === "NodeDeleted") child.delete(path);
  }

  get isEmpty(): boolean {
    return KINDS.every((kind) => this.#paths[kind].size === 0);
  }

  list(): WatchList {
    const { data, exist, child, persistent, recursive } = this.#paths;
    return {
      data: [...data],
      exist: [...exist],
      child: [...child],
      persistent: [...persistent],
      recursive: [...recursive],
    };
  }

  load(list: WatchList): void {
    for (const kind of KINDS) {
      this.#paths[kind].clear();
      for (const path of list[kind]) this.#paths[kind].add(path);
    }
  }
}
