/** A znode: its data, children, Stat and serialized form. */
import { type Acl, OPEN_ACL } from "./acl.ts";
import { utf8Length } from "../../../base/bytes.ts";
import type { SessionId, Stat, Zxid } from "./api.ts";
import { nameOf } from "./path.ts";

export interface Znode {
  data: string;
  readonly czxid: Zxid;
  mzxid: Zxid;
  pzxid: Zxid;
  readonly ctime: number;
  mtime: number;
  version: number;
  /** The number of children ever created, which is the next sequence number. The Stat's cversion derives from it. */
  counter: number;
  readonly owner: SessionId | null;
  acl: readonly Acl[];
  aversion: number;
  /** The TTL, in milliseconds. 0 for a container; null for a node that the server never cleans up. */
  readonly ttl: number | null;
  /** Copy-on-write epoch. A node from an older epoch is shared with a checkpoint. */
  readonly epoch: number;
  readonly children: Set<string>;
  /** Cached sorted children. The list is immutable and shared by all readers. */
  inOrder: readonly string[] | null;
}

/** A serialized znode. It omits default values, and the children, which follow from the paths. */
export type SavedNode = Omit<Znode, "children" | "inOrder" | "acl" | "aversion" | "ttl" | "epoch"> &
  Partial<Pick<Znode, "acl" | "aversion" | "ttl">>;

interface NewNode {
  readonly data: string;
  readonly zxid: Zxid;
  readonly time: number;
  readonly owner: SessionId | null;
  readonly counter?: number;
  readonly acl: readonly Acl[];
  readonly ttl?: number | null;
  readonly epoch?: number;
}

export function newNode({ data, zxid, time, owner, acl, counter = 0, ttl = null, epoch = 0 }: NewNode): Znode {
  return {
    data,
    czxid: zxid,
    mzxid: zxid,
    pzxid: zxid,
    ctime: time,
    mtime: time,
    version: 0,
    counter,
    owner,
    acl,
    aversion: 0,
    ttl,
    epoch,
    children: new Set(),
    inOrder: null,
  };
}

export function inOrder(node: Znode): readonly string[] {
  node.inOrder ??= [...node.children].sort();
  return node.inOrder;
}

export function addChild(parent: Znode, path: string): void {
  const name = nameOf(path);
  parent.children.add(name);
  parent.inOrder &&= parent.inOrder.toSpliced(sortedIndex(parent.inOrder, name), 0, name);
}

/** The number of names in a sorted list that precede `name`. */
function sortedIndex(names: readonly string[], name: string): number {
  let [low, high] = [0, names.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((names[middle] as string) < name) low = middle + 1;
    else high = middle;
  }
  return low;
}

export function removeChild(parent: Znode, path: string): void {
  const name = nameOf(path);
  parent.children.delete(name);
  const at = parent.inOrder === null ? -1 : sortedIndex(parent.inOrder, name);
  if (parent.inOrder?.[at] === name) parent.inOrder = parent.inOrder.toSpliced(at, 1);
}

/** `cversion` counts child creations and deletions: twice the children ever created, minus those that remain. */
export function statOf(node: Znode): Stat {
  const { data, czxid, mzxid, pzxid, ctime, mtime, version, counter, owner, aversion, children } = node;
  const cversion = (Math.imul(counter, 2) - children.size) | 0;
  const dataLength = utf8Length(data);
  // Avoids spreads, because every read by every waiting client builds a Stat.
  return {
    czxid,
    mzxid,
    pzxid,
    ctime,
    mtime,
    version,
    cversion,
    aversion,
    ephemeralOwner: owner,
    dataLength,
    numChildren: children.size,
  };
}

export function serializeNode(node: Znode): SavedNode {
  const { data, czxid, mzxid, pzxid, ctime, mtime, version, counter, owner, acl, aversion, ttl } = node;
  return {
    data,
    czxid,
    mzxid,
    pzxid,
    ctime,
    mtime,
    version,
    counter,
    owner,
    ...(acl === OPEN_ACL ? {} : { acl }),
    ...(aversion === 0 ? {} : { aversion }),
    ...(ttl === null ? {} : { ttl }),
  };
}

export function deserializeNode(node: SavedNode, epoch: number): Znode {
  const { acl = OPEN_ACL, aversion = 0, ttl = null } = node;
  return { ...node, acl, aversion, ttl, epoch, children: new Set(), inOrder: null };
}
