/** Ranks the functions through which a caller may take a lock, and finds those that a test of one leaves out. */
import type { Candidate } from "../../labs/own/draft.ts";
import { allIn, type Node, nodeIn, nodesIn } from "../tree.ts";
import { sectionsOf } from "./arguments.ts";
import { contains, literalsIn } from "./call-graph.ts";
import { acquiringRankOf, namesLocking, namesRelease, namesRunning, namesStart } from "./entry-names.ts";
import { Paths } from "./paths.ts";
import { WRITES } from "./stores.ts";
import { isFollowedBy, type Subject } from "./subject.ts";
import { isFunction, nameOf } from "./uses.ts";

/** `SET … NX`, `SETNX` and `pg_try_advisory_lock` */
const EXCLUSIVE_COMMAND = /\bnx\b|setnx|pg_(try_)?advisory_(xact_)?lock/i;
/** The methods with which Redlock, redis-semaphore and etcd3 take a lock, as in `redlock.using(…)`. */
const LIBRARY_METHOD = /^(lock|acquire|tryAcquire|using|campaign|if)$/;
/** The other commands from which a lock can be built, such as `INCR`, `SADD` and a wrapper's `setIfAbsent`. */
const WRITING_METHOD = /set|^(eval\w*|incr\w*|[sz]add|multi|call|sendCommand|put)$/i;
/** `SETEX` and its like treat every caller alike, unless a read such as `GET` comes first. */
const PLAIN_WRITE = /^(p?setex|h?m?set|setTimeout|setInterval)$/i;
const READ = /get|exists|ttl/i;

export interface Entry extends Omit<Candidate, "place"> {
  readonly node: Node;
  readonly title: string;
  readonly isExported: boolean;
  /** Its paths reach the unexported functions too, if the entry is one. */
  readonly paths: Paths;
}

function sendsLockCommand({ graph }: Subject, code: readonly Node[]): boolean {
  const calls = graph.outsideCallsIn(code);
  return (
    EXCLUSIVE_COMMAND.test([literalsIn(code), ...calls].join("\n")) || calls.some((one) => LIBRARY_METHOD.test(one))
  );
}

function entryOf(subject: Subject, node: Node, paths: Paths, isExported: boolean): Entry | undefined {
  const { uses, graph } = subject;
  const title = uses.title(node);
  const code = graph.reachedFrom(node);
  const isWrapper = sectionsOf(subject, node).length > 0;
  const hasLockCommand = sendsLockCommand(subject, code);
  const isNamed = isWrapper ? namesLocking(title) && !namesRelease(title) : acquiringRankOf(title) !== undefined;
  const calls = graph.outsideCallsIn(code);
  const writes = calls.filter((one) => WRITING_METHOD.test(one));
  const mayExclude = writes.some((one) => isWrapper || !PLAIN_WRITE.test(one) || calls.some((call) => READ.test(call)));
  const isPossible = isNamed || hasLockCommand || mayExclude || (isWrapper && namesRunning(title));
  return isPossible ? { node, paths, title, isExported, isWrapper, isNamed, hasLockCommand } : undefined;
}

/** Lower comes first. Without a telling name, only an exported wrapper comes before an unexported function that has one. */
function rankOf({ title, isExported, isWrapper, isNamed, hasLockCommand }: Entry): number {
  const isNamedWrapper = isWrapper && (isNamed || namesRunning(title));
  const byName = isWrapper ? 0 : 1 + (acquiringRankOf(title) ?? 0);
  if (isNamed || isNamedWrapper) return byName + (isExported ? 0 : 5);
  if (isWrapper && hasLockCommand) return isExported ? 4 : 9;
  return (hasLockCommand ? 10 : 12) + Number(!isExported);
}

/**
 * A function that retries or catches the errors of an acquiring one has mistakes of its own, and so has the exported
 * face of a private one. Testing it tests both, whatever they are called.
 */
function extendsAcquiring({ graph, uses }: Subject, outer: Entry, inner: Entry): boolean {
  if (outer.isWrapper || inner.isWrapper || (inner.isExported && !outer.isExported)) return false;
  if (contains(outer.node, inner.node) || !graph.reaches(outer.node, inner.node)) return false;
  const nodes = allIn(outer.node);
  const callees = nodes.map((one) => nameOf(nodeIn(one, "callee")));
  const releases = nodes.some((one) => nodeIn(one, "finalizer")) || callees.some(namesRelease);
  const reports = uses.resultsOf(outer.node).length > 0 || nodes.some((one) => one.type === "ThrowStatement");
  const decides = nodes.some((one) => /^(Try|For|While|DoWhile)/.test(one.type)) || callees.includes("catch");
  return !releases && reports && (decides || outer.isExported !== inner.isExported);
}

/** The likeliest entry comes first. */
export function entriesOf(subject: Subject): Entry[] {
  const exported = new Paths(subject, false);
  const all = new Paths(subject, true);
  const found = subject.uses.nodes.filter(isFunction).flatMap((node) => {
    const paths = [exported, all].find((one) => one.to(node));
    return (paths && entryOf(subject, node, paths, paths === exported)) ?? [];
  });
  // A factory or a constructor only makes the object whose methods take the lock.
  const isFactory = ({ node, title }: Entry): boolean =>
    (isFollowedBy(subject, title, /\.prototype\b/) && title !== "") ||
    found.some(
      (one) => one.node !== node && contains(node, one.node) && one.hasLockCommand && !namesRelease(one.title),
    );
  const ranked = found
    .filter((one) => !isFactory(one) && (one.hasLockCommand || !namesStart(one.title)))
    .toSorted((a, b) => rankOf(a) - rankOf(b));
  const outermost = (inner: Entry, seen: readonly Entry[]): Entry => {
    const outer = ranked.find((one) => !seen.includes(one) && extendsAcquiring(subject, one, inner));
    return outer ? outermost(outer, [...seen, inner]) : inner;
  };
  return [...new Set(ranked.flatMap((one) => (one.hasLockCommand ? [outermost(one, []), one] : one)))];
}

/** Whether `other` leaves taking the lock, running the work and releasing the lock to the tested code. */
function onlyCalls(subject: Subject, other: Entry, entry: Entry, tested: readonly Node[]): boolean {
  const { graph, uses } = subject;
  if (!graph.reaches(other.node, entry.node)) return false;
  const own = graph.reachedFrom(other.node).filter((node) => !tested.some((one) => contains(one, node)));
  if (sendsLockCommand(subject, own)) return false;
  if (!entry.isWrapper) return !other.isWrapper && !graph.outsideCallsIn(own).some((one) => WRITES.test(one));
  // In `withLock(name, () => fn())`, the work still runs only where the entry runs it.
  const isHandedOver = (call: Node): boolean =>
    uses.above(call, (one) => nodesIn(one, "callee").some((callee) => nameOf(callee) === entry.title)) !== undefined;
  const sectionCalls = sectionsOf(subject, other.node).flatMap(([, use]) => use.calls);
  return sectionCalls.every((call) => !contains(other.node, call) || isHandedOver(call));
}

/** A function that branches, loops or catches decides something itself, and so can have a mistake of its own. */
const DECIDES = /^(If|Try|For|While|DoWhile|Switch|Conditional)/;

/** Whether `other` only builds the arguments of a tested function, and returns that function's result. */
function onlyForwards(subject: Subject, other: Entry, tested: readonly Node[]): boolean {
  const { graph, uses } = subject;
  const own = graph.reachedFrom(other.node).filter((node) => !tested.some((one) => contains(one, node)));
  const calls = graph.outsideCallsIn(own);
  const actsItself =
    sendsLockCommand(subject, own) || calls.some((one) => WRITES.test(one) || /^(then|catch)$/.test(one));
  const nodes = allIn(other.node);
  if (other.isWrapper || actsItself || nodes.some((one) => DECIDES.test(one.type))) return false;
  const isForwarded = (node: Node): boolean => {
    if (node.type === "AwaitExpression") return nodesIn(node, "argument").every(isForwarded);
    const name = nameOf(nodeIn(node, "callee"));
    return tested.some((one) => isFunction(one) && uses.title(one) === name && graph.reaches(other.node, one));
  };
  const returned = nodes.filter((one) => one.type === "ReturnStatement" && uses.above(one, isFunction) === other.node);
  const [result] = other.node["expression"] ? nodesIn(other.node, "body") : nodesIn(returned[0], "argument");
  const variable = nodes.find((one) => one.type === "VariableDeclarator" && nameOf(one) === result?.["name"]);
  const value = nodeIn(variable, "init") ?? result;
  return value !== undefined && isForwarded(value);
}

/**
 * Whether a verdict on `entry` says nothing about `other`.
 *
 * @param tested the code that the driver's calls reach
 */
export function isIndependent(subject: Subject, other: Entry, entry: Entry, tested: readonly Node[]): boolean {
  const isOffered = other.isExported || !entry.isExported;
  const isTested = tested.some((one) => contains(one, other.node));
  return isOffered && !isTested && !onlyCalls(subject, other, entry, tested) && !onlyForwards(subject, other, tested);
}
