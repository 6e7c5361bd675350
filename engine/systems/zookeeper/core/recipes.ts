/**
 * Helpers for ZooKeeper's lock recipe: node names, ordering and the node to watch. The programs are in `labs`.
 *
 * A lock node is `<root>/<lock>_lock_<number>`, EPHEMERAL_SEQUENTIAL. An optional GUID prefix lets a client find its
 * node when the create's response was lost. The lowest number holds the lock. The number is a valid fencing token only
 * while the root exists, because a recreated root counts from 0 again.
 */
import { nameOf, parentOf } from "./path.ts";

/** The parent znode of the labs' locks. */
export const ZK_ROOT = "/locks";

export interface LockNode {
  /** The node's name, without the parent path. */
  readonly name: string;
  /** The name that the client requested, before the sequence number. */
  readonly prefix: string;
  readonly number: number;
}

/** The path to create. The server appends the sequence number. */
export function lockPath(root: string, lock: string, guid: string | null = null): string {
  return `${root}/${guid === null ? "" : `${guid}-`}${lock}_lock_`;
}

/** Parses a sequential node's name; null if it has no number. The number turns negative after 2147483647. */
export function parseLockNode(pathOrName: string): LockNode | null {
  const name = nameOf(pathOrName);
  let from = name.length;
  while (from > 0 && isDigit(name.charCodeAt(from - 1))) from -= 1;
  const digits = name.length - from;
  // A negative number has nine or ten digits after the minus sign; any other has ten.
  if ((digits === 9 || digits === 10) && name.charAt(from - 1) === "-") from -= 1;
  else if (digits >= 10) from = name.length - 10;
  else return null;
  return { name, prefix: name.slice(0, from), number: Number(name.slice(from)) };
}

/**
 * Oldest first. `serial` uses serial number arithmetic (RFC 1982), which is correct across 2147483647 while the waiters
 * span less than half the range. `text` compares the suffix as a string, as many programs do, and puts the newest node
 * first after an overflow.
 */
export function compareNodes(a: LockNode, b: LockNode, order: "serial" | "text" = "serial"): number {
  if (order === "serial") return (a.number - b.number) | 0;
  const [first, second] = [a.name.slice(a.prefix.length), b.name.slice(b.prefix.length)];
  return first < second ? -1 : first > second ? 1 : 0;
}

function isDigit(code: number): boolean {
  return code >= 0x30 && code <= 0x39;
}

interface Queue {
  readonly lock: string;
  readonly order: "serial" | "text";
  readonly nodes: readonly LockNode[];
}

/** Cached by the immutable children list, which all waiters on one server share. */
const queues = new WeakMap<readonly string[], Queue>();

/** One lock's nodes among a root's children, oldest first. GUID prefixes are ignored. */
export function lockQueue(
  children: readonly string[],
  lock: string,
  order: "serial" | "text" = "serial",
): readonly LockNode[] {
  const known = queues.get(children);
  if (known?.lock === lock && known.order === order) return known.nodes;
  const nodes = nodesOf(children, lock, order);
  queues.set(children, { lock, order, nodes });
  return nodes;
}

function nodesOf(children: readonly string[], lock: string, order: "serial" | "text"): readonly LockNode[] {
  const own = `${lock}_lock_`;
  const behindGuid = `-${own}`;
  const nodes: LockNode[] = [];
  for (const child of children) {
    const node = parseLockNode(child);
    if (node !== null && (node.prefix === own || node.prefix.endsWith(behindGuid))) nodes.push(node);
  }
  return nodes.sort((a, b) => compareNodes(a, b, order));
}

/** A client's position in the lock queue. */
export type LockQueuePosition =
  | { readonly type: "holder"; readonly token: number }
  | { readonly type: "waiter"; readonly predecessor: string; readonly ahead: number }
  /** The client's node is missing: its session expired, or the node was deleted. */
  | { readonly type: "lost" };

export function queuePosition(ownPath: string, queue: readonly LockNode[]): LockQueuePosition {
  const own = nameOf(ownPath);
  const counted = parseLockNode(own)?.number;
  const at = queue.findIndex(({ name, number }) => number === counted && name === own);
  const [mine, before] = [queue[at], queue[at - 1]];
  if (mine === undefined) return { type: "lost" };
  if (before === undefined) return { type: "holder", token: mine.number };
  return { type: "waiter", predecessor: `${parentOf(ownPath) ?? ""}/${before.name}`, ahead: at };
}

/** The watch that a waiter sets: on its predecessor, or on the root, which wakes every waiter (the herd effect). */
export function watchFor(
  place: LockQueuePosition & { readonly type: "waiter" },
  root: string,
  variant: "predecessor" | "herd",
) {
  return variant === "predecessor"
    ? ({ call: "getData", path: place.predecessor, watch: true } as const)
    : ({ call: "getChildren", path: root, watch: true } as const);
}

/** Finds a node by its GUID among the root's children, after the create's response was lost. */
export function findByGuid(children: readonly string[], guid: string): string | null {
  return children.find((name) => name.startsWith(`${guid}-`)) ?? null;
}
