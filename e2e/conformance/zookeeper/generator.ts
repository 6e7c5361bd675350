/**
 * Generates random ZooKeeper programs. A few clients create, change, delete and watch the same few nodes, with single,
 * pipelined and multi requests, while connections break and sessions end.
 */
import { type Rng, rngFor } from "../../../engine/base/rng.ts";
import { type Acl, ANYONE, OPEN_ACL, PERMS, READ_ONLY_ACL } from "../../../engine/systems/zookeeper/core/acl.ts";
import type { TraceLine } from "../trace-lines.ts";

/** A call in trace format. */
type TraceCall = readonly [name: string, ...args: unknown[]];

/** Long enough that a disconnected client keeps its session, even on a busy machine. */
const TIMEOUT_MS = 20_000;
const STEPS = 100;
const CLIENTS = ["A", "B", "C", "D", "E", "F"];
const MOST_AT_ONCE = 4;
const PATHS = ["/a", "/b", "/a/b", "/a/c", "/a/b/c", "/b/n-0000000000", "/b/n-0000000001", "/a/n-0000000002", "/"];
const ODD_PATHS = ["", "a", "/a/", "/a//b", "/a/./b", "/a/..", "/é", "/a/\u0001", "/zookeeper", "/zookeeper/quota"];
const DATA = ["", "x", "über", '{"owner":"A"}'];
const VERSIONS = [-1, -1, 0, 0, 1, 2, -2];
const SEQUENTIAL = ["PERSISTENT_SEQUENTIAL", "EPHEMERAL_SEQUENTIAL"];
const WATCHER_TYPES = ["data", "children", "any", "persistent", "recursive"];
const ACLS: readonly (readonly Acl[])[] = [
  OPEN_ACL,
  READ_ONLY_ACL,
  [{ ...ANYONE, perms: PERMS.all - PERMS.read }],
  [
    { scheme: "auth", id: "", perms: PERMS.all },
    { ...ANYONE, perms: PERMS.all - PERMS.read },
  ],
  [],
];

export class ZkGenerator {
  readonly #rng: Rng;

  constructor(seed: number) {
    this.#rng = rngFor(seed, "zookeeper-live");
  }

  /** The lines of a trace, without responses. */
  program(): TraceLine[] {
    const open = CLIENTS.slice(0, 2);
    let opened = open.length;
    const steps = open.map((client): TraceLine => ({ op: "open", client, askedTimeout: TIMEOUT_MS }));
    for (let i = 0; i < STEPS; i += 1) {
      const kind = this.#rng.below(100);
      const client = this.#pick(open);
      const next = CLIENTS[opened];
      if (kind < 3 && next !== undefined && open.length < MOST_AT_ONCE) {
        steps.push({ op: "open", client: next, askedTimeout: TIMEOUT_MS });
        open.push(next);
        opened += 1;
      } else if (kind < 5 && open.length > 2) {
        steps.push({ op: "closeSession", client });
        open.splice(open.indexOf(client), 1);
      } else if (kind < 9) steps.push(...this.#reconnect(client, open));
      else if (kind < 11) steps.push(...requests(client, [["addAuth", "digest", this.#pick(["ann:pw", "bob:pw"])]]));
      else if (kind < 30) steps.push({ op: "noevent", client });
      else if (kind < 37)
        steps.push(
          ...requests(
            client,
            this.#some(6, () => this.#call()),
          ),
        );
      else if (kind < 42) {
        const path = this.#path();
        steps.push(
          ...requests(
            client,
            this.#some(5, () => this.#watching(path)),
          ),
        );
      } else steps.push(...requests(client, [this.#call()]));
    }
    return [...steps, ...open.map((client) => ({ op: "noevent", client }))];
  }

  /** The client disconnects, another client writes, and the first reconnects and usually restores its watches. */
  #reconnect(client: string, open: readonly string[]): readonly TraceLine[] {
    const other = this.#pick(open.filter((one) => one !== client));
    const kinds = ["data", "exist", "child", "persistent", "recursive"];
    const watches = Object.fromEntries(kinds.map((kind) => [kind, PATHS.filter(() => this.#rng.below(8) === 0)]));
    return [
      { op: "cut", client },
      ...requests(
        other,
        this.#some(3, () => this.#write()),
      ),
      { op: "reopen", client, askedTimeout: TIMEOUT_MS },
      ...requests(client, this.#rng.below(4) > 0 ? [["setWatches", watches]] : []),
    ];
  }

  #pick<T>(list: readonly T[]): T {
    return list[this.#rng.below(list.length)] as T;
  }
  #some<T>(most: number, make: () => T): T[] {
    return Array.from({ length: 1 + this.#rng.below(most) }, make);
  }
  #path(): string {
    return this.#pick(this.#rng.below(15) === 0 ? ODD_PATHS : PATHS);
  }

  /** The path prefix for a sequential node. */
  #sequentialPrefix(): string {
    return `${this.#path().replace(/^\/$/, "")}/n-`;
  }

  #call(): TraceCall {
    const kind = this.#rng.below(100);
    if (kind < 45) return this.#write();
    if (kind < 57) return ["multi", ...this.#some(5, () => this.#multiOp())];
    if (kind < 60) return ["sync", this.#path()];
    if (kind < 64)
      return ["setACL", this.#pick(PATHS.filter((path) => path !== "/")), this.#pick(ACLS), this.#pick(VERSIONS)];
    if (kind < 66) return [this.#pick(["getACL", "getAllChildrenNumber", "getEphemerals"]), this.#pick(PATHS)];
    return this.#watching(this.#path());
  }

  #watching(path: string): TraceCall {
    const kind = this.#rng.below(5);
    if (kind === 0) return ["addWatch", path, this.#pick(["persistent", "recursive"])];
    if (kind === 1) return ["removeWatches", path, this.#pick(WATCHER_TYPES)];
    return [this.#pick(["exists", "getData", "getChildren"]), path, this.#rng.below(3) > 0];
  }

  #write(): TraceCall {
    const kind = this.#rng.below(10);
    if (kind < 3)
      return [
        "create",
        this.#path(),
        this.#pick(DATA),
        this.#pick(["PERSISTENT", "PERSISTENT", "EPHEMERAL", "CONTAINER"]),
        { acl: this.#rng.below(4) === 0 ? this.#pick(ACLS) : OPEN_ACL },
      ];
    if (kind < 6) return [this.#pick(["create", "create2"]), this.#sequentialPrefix(), "", this.#pick(SEQUENTIAL)];
    if (kind < 8) return ["delete", this.#path(), this.#pick(VERSIONS)];
    return ["setData", this.#path(), this.#pick(DATA), this.#pick(VERSIONS)];
  }

  /** An operation of a multi. The server does not respond to a successful check outside a multi. */
  #multiOp(): TraceCall {
    return this.#rng.below(5) === 0 ? ["check", this.#path(), this.#pick(VERSIONS)] : this.#write();
  }
}

/** Several calls are pipelined. */
function requests(client: string, calls: readonly TraceCall[]): readonly TraceLine[] {
  return calls.map(([call, ...args], i) => ({
    op: "request",
    client,
    call,
    args,
    n: calls.length > 1 ? i + 1 : undefined,
  }));
}
