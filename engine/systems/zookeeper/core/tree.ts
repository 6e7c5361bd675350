/**
 * The znode tree: a deterministic state machine over committed writes (ZooKeeper's DataTree, plus the checks of
 * PrepRequestProcessor).
 *
 * Sessions appear only as owners of ephemeral nodes. A write returns its changes in order, and `watches.ts` turns them
 * into watch events.
 */
import { assert, present } from "../../../base/assert.ts";
import { type Acl, allows, fixupAcl, type Id, idsOf, maskPasswords, OPEN_ACL, PERMS, READ_ONLY_ACL } from "./acl.ts";
import {
  type CreateMode,
  type ErrorName,
  isEphemeral,
  isSequential,
  type MultiOp,
  type MultiResult,
  type SessionId,
  type Stat,
  type WriteCall,
  type ZkResponse,
  type ZkResult,
  type Zxid,
} from "./api.ts";
import { JavaSet, type JavaSetState } from "./java-set.ts";
import {
  addChild,
  inOrder,
  deserializeNode,
  newNode,
  removeChild,
  serializeNode,
  type SavedNode,
  statOf,
  type Znode,
} from "./node.ts";
import { CONFIG_PATH, isValidPath, nodeKey, parentOf, sequenceSuffix, SYSTEM_PATHS } from "./path.ts";
import { NEWEST, rulesOf, type ZkRules } from "./releases.ts";

export interface TreeOptions {
  /**
   * How a parent's sequence counter behaves after 2147483647.
   *
   * `wraps`: it continues at -2147483648, as documented and as in ZooKeeper up to 3.5.
   *
   * `sticks`: the tree never lowers a counter (since 3.6; observed on 3.8.0), so every further sequential create of the
   * same name fails with NodeExists. The counter turns negative only within a single multi.
   */
  readonly overflow: "wraps" | "sticks";
  /** Initial sequence counters by path, for labs that demonstrate overflow. Other paths start at 0. */
  readonly counters: Readonly<Record<string, number>>;
}

/** The context of a write. `time` is the receiving member's wall clock, in milliseconds. */
export interface WriteContext {
  readonly session: SessionId;
  readonly zxid: Zxid;
  readonly time: number;
  /** The client's authenticated IDs, apart from its address. */
  readonly ids: readonly Id[];
}

export interface ZnodeChange {
  readonly type: "NodeCreated" | "NodeDeleted" | "NodeDataChanged";
  readonly path: string;
  /** The ACLs of the node and its parent, which decide who is notified. */
  readonly acl: readonly Acl[];
  readonly parentAcl: readonly Acl[];
}

export interface ZkWriteResult {
  readonly answer: ZkResponse;
  /** The changes, in order. */
  readonly changes: readonly ZnodeChange[];
}

/** Shares its nodes with the tree, which copies a node before changing it. */
export interface TreeCheckpoint {
  readonly epoch: number;
  readonly nodes: ReadonlyMap<string, Znode>;
  readonly ephemerals: readonly (readonly [SessionId, JavaSetState])[];
}

/** The tree's serialized form in a Raft snapshot. */
export interface TreeState {
  readonly nodes: readonly (readonly [string, SavedNode])[];
  readonly ephemerals: readonly (readonly [SessionId, JavaSetState])[];
}

/** A write in progress: its undo log and its changes. */
interface Attempt extends WriteContext {
  readonly undo: (() => void)[];
  readonly changes: ZnodeChange[];
  /** Sequence counters within a multi, which can run ahead of a stuck counter in the tree. Null outside a multi. */
  readonly counters: Map<string, number> | null;
}

type Outcome = ZkResult | ErrorName;

export class Tree {
  readonly #options: TreeOptions;
  readonly #rules: ZkRules;
  #nodes = new Map<string, Znode>();
  #epoch = 0;
  /** The last checkpoint, cached until the tree changes. */
  #checkpoint: TreeCheckpoint | null = null;
  readonly #ephemerals = new Map<SessionId, JavaSet>();
  /** The paths of containers and TTL nodes. */
  readonly #transient = new Set<string>();

  constructor(options: TreeOptions, rules = rulesOf(NEWEST)) {
    this.#rules = rules;
    this.#options = options;
    for (const path of SYSTEM_PATHS)
      this.#nodes.set(
        path,
        newNode({
          data: "",
          zxid: 0,
          time: 0,
          owner: null,
          acl: path === CONFIG_PATH ? READ_ONLY_ACL : OPEN_ACL,
        }),
      );
    for (const path of SYSTEM_PATHS) if (path !== "/") addChild(this.#parent(path), path);
  }

  get size(): number {
    return this.#nodes.size;
  }

  /** Applies a write atomically, or changes nothing and returns an error. */
  write(call: WriteCall, stamped: WriteContext): ZkWriteResult {
    this.#checkpoint = null;
    const { ids, session, zxid, time } = stamped;
    const counters = call.call === "multi" ? new Map<string, number>() : null;
    const attempt: Attempt = { ids, session, zxid, time, undo: [], changes: [], counters };
    if (call.call === "multi") return this.#multi(call.ops, attempt);
    const outcome = call.call === "setACL" ? this.#setAcl(call, attempt) : this.#single(call, attempt);
    const answer: ZkResponse = typeof outcome === "string" ? { err: outcome } : { err: "OK", result: outcome };
    return { answer, changes: attempt.changes };
  }

  /** Deletes the session's ephemeral nodes, all in one transaction. */
  endSession(session: SessionId, zxid: Zxid): readonly ZnodeChange[] {
    this.#checkpoint = null;
    const paths = this.#ephemerals.get(session)?.inOrderOfCopy() ?? [];
    this.#ephemerals.delete(session);
    const changes = paths.map((path) => this.#changeOf("NodeDeleted", path));
    for (const path of paths) this.#remove(path, zxid);
    return changes;
  }

  // ── reads ──

  exists(path: string, ids: readonly Id[] = []): ZkResponse {
    if (path.includes("\0")) return { err: "BadArguments" };
    const show = (node: Znode): ZkResult => ({ stat: statOf(node) });
    return this.#rules.existsGuarded ? this.#readable(path, ids, show) : this.#read(path, show);
  }

  getData(path: string, ids: readonly Id[]): ZkResponse {
    return this.#readable(path, ids, (node) => ({ data: node.data, stat: statOf(node) }));
  }

  getChildren(path: string, ids: readonly Id[]): ZkResponse {
    return this.#readable(path, ids, (node) => ({ children: inOrder(node), stat: statOf(node) }));
  }

  getAllChildrenNumber(path: string, ids: readonly Id[]): ZkResponse {
    const above = path === "/" ? "/" : `${path}/`;
    return this.#readable(path, ids, () => ({
      count: [...this.#nodes.keys()].filter((key) => key !== "/" && key.startsWith(above)).length,
    }));
  }

  /** Password hashes are masked for callers without admin permission. */
  getAcl(path: string, ids: readonly Id[]): ZkResponse {
    const node = this.#nodes.get(nodeKey(path));
    if (node === undefined) return { err: "NoNode" };
    const all = idsOf(ids);
    if (!allows(node.acl, PERMS.read | PERMS.admin, all)) return { err: "NoAuth" };
    const acl = allows(node.acl, PERMS.admin, all) ? node.acl : maskPasswords(node.acl);
    return { err: "OK", result: { acl, stat: statOf(node) } };
  }

  /** Reads a node without an ACL check, for trace events. */
  dataOf(path: string): { readonly data: string; readonly stat: Stat } | null {
    const node = this.#nodes.get(nodeKey(path));
    return node === undefined ? null : { data: node.data, stat: statOf(node) };
  }

  // ── containers and TTL nodes ──

  /** Whether any container or TTL node exists. */
  get hasTransient(): boolean {
    return this.#transient.size > 0;
  }

  /**
   * The nodes to clean up: empty containers that once had children, and childless nodes not written within their TTL.
   */
  expiredNodes(time: number): readonly string[] {
    return [...this.#transient].filter((path) => {
      const node = this.#nodes.get(path);
      if (node === undefined || node.children.size > 0) return false;
      if (node.ttl === 0) return node.counter > 0;
      return node.ttl !== null && time - node.mtime > node.ttl;
    });
  }

  /** Deletes a container or TTL node, provided that it still has no children. */
  clean(path: string, zxid: Zxid): readonly ZnodeChange[] {
    const node = this.#nodes.get(path);
    if (node === undefined || node.ttl === null || node.children.size > 0) return [];
    this.#checkpoint = null;
    const change = this.#changeOf("NodeDeleted", path);
    this.#remove(path, zxid);
    return [change];
  }

  /** The session's ephemeral nodes whose paths begin with `prefix`, sorted. */
  getEphemerals(session: SessionId, prefix: string): ZkResponse {
    const paths = this.ephemeralsOf(session).filter((path) => path.startsWith(prefix));
    return { err: "OK", result: { children: paths.sort() } };
  }

  ephemeralsOf(session: SessionId): string[] {
    return this.#ephemerals.get(session)?.inOrderOfCopy() ?? [];
  }

  stat(path: string): Stat | null {
    const node = this.#nodes.get(nodeKey(path));
    return node === undefined ? null : statOf(node);
  }

  #readable(path: string, ids: readonly Id[], show: (node: Znode) => ZkResult): ZkResponse {
    const node = this.#nodes.get(nodeKey(path));
    if (node !== undefined && !allows(node.acl, PERMS.read, idsOf(ids))) return { err: "NoAuth" };
    return this.#read(path, show);
  }

  #read(path: string, show: (node: Znode) => ZkResult): ZkResponse {
    const node = this.#nodes.get(nodeKey(path));
    return node === undefined ? { err: "NoNode" } : { err: "OK", result: show(node) };
  }

  // ── writes ──

  #multi(ops: readonly MultiOp[], attempt: Attempt): ZkWriteResult {
    const results: MultiResult[] = [];
    for (const op of ops) {
      const outcome = this.#single(op, attempt);
      if (typeof outcome === "string") {
        for (const takeBack of attempt.undo.reverse()) takeBack();
        const failed = ops.map((_, i): MultiResult => ({ err: errorOfPart(i, results.length, outcome) }));
        return { answer: { err: "OK", result: { results: failed } }, changes: [] };
      }
      results.push(this.#multiResult(op, outcome));
    }
    return { answer: { err: "OK", result: { results } }, changes: attempt.changes };
  }

  #multiResult(op: MultiOp, result: ZkResult): MultiResult {
    switch (op.call) {
      case "create":
      case "create2": {
        const path = present(result.path, "a create answers its path");
        const hasStat = (this.#rules.createInMultiReturnsStat && op.call === "create2") || ttlOf(op) !== null;
        return hasStat
          ? { op: "create2", path, stat: present(this.stat(path), "the node just made") }
          : { op: "create", path };
      }
      case "setData":
        return { op: "setData", stat: present(result.stat, "setData answers a stat") };
      case "delete":
      case "check":
        return { op: op.call };
    }
  }

  #single(op: MultiOp, attempt: Attempt): Outcome {
    switch (op.call) {
      case "create":
      case "create2":
        return this.#create(op, attempt);
      case "delete":
        return this.#delete(op, attempt);
      case "setData":
        return this.#setData(op, attempt);
      case "check":
        return this.#check(op, attempt);
    }
  }

  /** The checks run in the real server's order, which decides the error returned. */
  #create(op: MultiOp & { readonly call: "create" | "create2" }, attempt: Attempt): Outcome {
    const parentPath = parentOf(op.path);
    const ttl = ttlOf(op);
    if (ttl === "bad" || parentPath === null) return "BadArguments";
    const acl = op.acl === undefined ? OPEN_ACL : fixupAcl(op.acl, attempt.ids);
    if (acl === null) return "InvalidACL";
    const parent = this.#nodes.get(nodeKey(parentPath));
    if (parent === undefined) return "NoNode";
    if (!allows(parent.acl, PERMS.create, idsOf(attempt.ids))) return "NoAuth";
    const counter = attempt.counters?.get(nodeKey(parentPath)) ?? parent.counter;
    const path = isSequential(op.mode) ? op.path + sequenceSuffix(counter) : op.path;
    if (!isValidPath(path)) return "BadArguments";
    if (this.#nodes.has(path)) return "NodeExists";
    if (parent.owner !== null) return "NoChildrenForEphemerals";
    const own = this.#mutableNode(nodeKey(parentPath));
    this.#add(path, own, { ...op, acl, ttl }, attempt);
    this.#setChildCounter(nodeKey(parentPath), own, (counter + 1) | 0, attempt);
    attempt.changes.push(this.#changeOf("NodeCreated", path));
    return op.call === "create" ? { path } : { path, stat: present(this.stat(path), "the node just made") };
  }

  #add(
    path: string,
    parent: Znode,
    { data, mode, acl, ttl }: Pick<Znode, "data" | "acl" | "ttl"> & { readonly mode: CreateMode },
    attempt: Attempt,
  ): void {
    const { session, zxid, time, undo } = attempt;
    const owner = isEphemeral(mode) ? session : null;
    const counter = this.#options.counters[path] ?? 0;
    const node = newNode({ data, zxid, time, owner, acl, ttl, counter, epoch: this.#epoch });
    this.#nodes.set(path, node);
    addChild(parent, path);
    if (ttl !== null) this.#transient.add(path);
    undo.push(() => {
      this.#nodes.delete(path);
      this.#transient.delete(path);
      removeChild(parent, path);
    });
    if (owner === null) return;
    const owned = this.#ephemerals.get(owner) ?? new JavaSet();
    this.#ephemerals.set(owner, owned);
    owned.add(path);
    undo.push(() => owned.delete(path));
  }

  #setChildCounter(path: string, parent: Znode, counter: number, { zxid, undo, counters }: Attempt): void {
    counters?.set(path, counter);
    if (this.#options.overflow === "sticks" && counter < parent.counter) return;
    const before = { counter: parent.counter, pzxid: parent.pzxid };
    parent.counter = counter;
    parent.pzxid = zxid;
    undo.push(() => Object.assign(parent, before));
  }

  #delete(op: MultiOp & { readonly call: "delete" }, { zxid, undo, changes, ids }: Attempt): Outcome {
    const { path } = op;
    const parentPath = parentOf(path);
    if (parentPath === null || SYSTEM_PATHS.has(path)) return "BadArguments";
    const parent = this.#nodes.get(nodeKey(parentPath));
    if (parent === undefined) return "NoNode";
    if (!allows(parent.acl, PERMS.delete, idsOf(ids))) return "NoAuth";
    const node = this.#nodes.get(path);
    if (node === undefined) return "NoNode";
    if (isVersionMismatch(op.version, node.version)) return "BadVersion";
    if (node.children.size > 0) return "NotEmpty";
    const { pzxid } = parent;
    const change = this.#changeOf("NodeDeleted", path);
    const owned = node.owner === null ? undefined : this.#ephemerals.get(node.owner);
    const own = this.#remove(path, zxid);
    owned?.delete(path);
    undo.push(() => {
      this.#nodes.set(path, node);
      if (node.ttl !== null) this.#transient.add(path);
      addChild(own, path);
      own.pzxid = pzxid;
      owned?.add(path);
    });
    changes.push(change);
    return {};
  }

  #setData(op: MultiOp & { readonly call: "setData" }, { zxid, time, undo, changes, ids }: Attempt): Outcome {
    const { path, data } = op;
    if (!isValidPath(path)) return "BadArguments";
    const node = this.#nodes.get(path);
    if (node === undefined) return "NoNode";
    if (!allows(node.acl, PERMS.write, idsOf(ids))) return "NoAuth";
    if (isVersionMismatch(op.version, node.version)) return "BadVersion";
    const before = { data: node.data, version: node.version, mzxid: node.mzxid, mtime: node.mtime };
    const own = this.#mutableNode(path);
    Object.assign(own, { data, version: (node.version + 1) | 0, mzxid: zxid, mtime: time });
    undo.push(() => Object.assign(own, before));
    changes.push(this.#changeOf("NodeDataChanged", path));
    return { stat: statOf(own) };
  }

  #setAcl({ path, acl, version }: WriteCall & { readonly call: "setACL" }, { ids }: Attempt): Outcome {
    if (!isValidPath(path)) return "BadArguments";
    const wanted = fixupAcl(acl, ids);
    if (wanted === null) return "InvalidACL";
    const node = this.#nodes.get(path);
    if (node === undefined) return "NoNode";
    if (!allows(node.acl, PERMS.admin, idsOf(ids))) return "NoAuth";
    if (isVersionMismatch(version, node.aversion)) return "BadVersion";
    const own = this.#mutableNode(path);
    own.acl = wanted;
    own.aversion = (own.aversion + 1) | 0;
    return { stat: statOf(own) };
  }

  #check({ path, version }: MultiOp & { readonly call: "check" }, { ids }: Attempt): Outcome {
    if (!isValidPath(path)) return "BadArguments";
    const node = this.#nodes.get(path);
    if (node === undefined) return "NoNode";
    if (!allows(node.acl, PERMS.read, idsOf(ids))) return "NoAuth";
    return isVersionMismatch(version, node.version) ? "BadVersion" : {};
  }

  /** @returns the parent */
  #remove(path: string, zxid: Zxid): Znode {
    const parent = this.#mutableNode(nodeKey(parentOf(path) ?? ""));
    this.#nodes.delete(path);
    this.#transient.delete(path);
    removeChild(parent, path);
    parent.pzxid = zxid;
    return parent;
  }

  /** Returns a node that is safe to mutate, copying it first if a checkpoint shares it. */
  #mutableNode(path: string): Znode {
    const node = present(this.#nodes.get(path), "the node that changes");
    if (node.epoch === this.#epoch) return node;
    const copy: Znode = { ...node, epoch: this.#epoch, children: new Set(node.children) };
    this.#nodes.set(path, copy);
    return copy;
  }

  #changeOf(type: ZnodeChange["type"], path: string): ZnodeChange {
    const node = present(this.#nodes.get(path), "the node that changes");
    return { type, path, acl: node.acl, parentAcl: this.#parent(path).acl };
  }

  /** A node's ACL; null if the node does not exist. */
  aclOf(path: string): readonly Acl[] | null {
    return this.#nodes.get(nodeKey(path))?.acl ?? null;
  }

  #parent(path: string): Znode {
    return present(this.#nodes.get(nodeKey(parentOf(path) ?? "")), `the parent of ${path}`);
  }

  // ── checkpoints ──

  checkpoint(): TreeCheckpoint {
    this.#checkpoint ??= {
      epoch: this.#epoch,
      nodes: new Map(this.#nodes),
      ephemerals: [...this.#ephemerals].map(([session, paths]) => [session, paths.state()]),
    };
    this.#epoch = this.#checkpoint.epoch + 1;
    return this.#checkpoint;
  }

  resume(saved: TreeCheckpoint): void {
    const { epoch, nodes, ephemerals } = saved;
    this.#epoch = epoch + 1;
    this.#checkpoint = saved;
    this.#nodes = new Map(nodes);
    this.#ephemerals.clear();
    for (const [session, paths] of ephemerals) this.#ephemerals.set(session, new JavaSet(paths));
    this.#transient.clear();
    for (const [path, { ttl }] of nodes) if (ttl !== null) this.#transient.add(path);
  }

  state(): TreeState {
    return {
      nodes: [...this.#nodes].map(([path, node]) => [path, serializeNode(node)]),
      ephemerals: [...this.#ephemerals].map(([session, paths]) => [session, paths.state()]),
    };
  }

  load({ nodes, ephemerals }: TreeState): void {
    this.#checkpoint = null;
    this.#nodes.clear();
    this.#transient.clear();
    for (const [path, saved] of nodes) {
      const node = deserializeNode(saved, this.#epoch);
      this.#nodes.set(path, node);
      if (node.ttl !== null) this.#transient.add(path);
    }
    for (const [path] of nodes) if (path !== "/") addChild(this.#parent(path), path);
    this.#ephemerals.clear();
    for (const [session, paths] of ephemerals) this.#ephemerals.set(session, new JavaSet(paths));
    assert(this.#nodes.has("/"), "a tree has a root");
  }
}

const TTL_MAX = 2 ** 40 - 1;

/** A new node's TTL: null for modes without one, 0 for a container, and "bad" if it is invalid. */
function ttlOf({ mode, ttl = -1 }: { readonly mode: CreateMode; readonly ttl?: number }): number | null | "bad" {
  if (mode === "CONTAINER") return 0;
  if (!mode.endsWith("_TTL")) return null;
  return ttl > 0 && ttl <= TTL_MAX ? ttl : "bad";
}

function isVersionMismatch(expected: number, actual: number): boolean {
  return expected !== -1 && expected !== actual;
}

function errorOfPart(part: number, bad: number, error: ErrorName): ErrorName | "OK" {
  if (part < bad) return "OK";
  return part === bad ? error : "RuntimeInconsistency";
}
