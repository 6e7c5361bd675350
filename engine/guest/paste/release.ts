/** Writes the call that releases the lock. A lone run then checks that it frees the key. */
import { FUNCTION_TAG, OBJECT_TAG } from "../../labs/own/draft.ts";
import type { Node } from "../tree.ts";
import { argumentFor, fieldsOf, isCalled, KEY, listOf, type Parameter, parametersOf } from "./arguments.ts";
import { contains, isClass } from "./call-graph.ts";
import { CALLBACK, isCallback, promised } from "./callbacks.ts";
import { namesRelease, namesSpecialRelease, namesStart, namesUpkeep, topicOf } from "./entry-names.ts";
import type { Entry } from "./entries.ts";
import { memberText } from "./grant.ts";
import { WRITES } from "./stores.ts";
import { objectText, type Subject } from "./subject.ts";
import { isFunction } from "./uses.ts";
import { ARGUMENTS, clientFor } from "./values.ts";

const HANDLE = /(lock|handle|lease)$/i;
const OWNER = /token|owner|value|val$|id$|identifier|holder|secret|nonce/i;

export interface Release {
  readonly call: string;
  /** Absent for a method of the result. */
  readonly node?: Node;
}

/** A callback that is only passed on to the client is known by the one that acquiring takes. */
function isReleaseCallback(subject: Subject, acquire: Node, parameter: Parameter): boolean {
  const [name, use] = parameter;
  const model = parametersOf(subject, acquire).find((one) => isCallback(subject, one[1]));
  return isCallback(subject, use) || (model !== undefined && (model[0] === name || isCalled(parameter)));
}

function releaseArgument(subject: Subject, acquire: Node, parameter: Parameter): string {
  const [name, use] = parameter;
  const { free = {}, shared = [] } = subject.hints;
  const given = [...subject.given.keys()];
  const members = Object.keys(free).filter(Boolean);
  const isObject = free[""] === OBJECT_TAG;
  const hasValue = free[""] !== undefined && free[""] !== true && free[""] !== "OK";
  if (isReleaseCallback(subject, acquire, parameter)) return CALLBACK;
  if (given.includes(name)) return `given.${name}`;
  if (members.includes(name)) return memberText(name);
  if (subject.uses.resultsOf(acquire).some((one) => one["name"] === name)) return "held";
  if (clientFor(subject, name, use, ARGUMENTS) !== undefined) return argumentFor(subject, parameter);
  const fields = fieldsOf(use);
  if (isObject && (HANDLE.test(name) || (fields.length > 0 && fields.every(([key]) => key in free)))) return "held";
  if (fields.length > 0 && !use.hasFallback)
    return objectText(fields.map((one) => `${one[0]}: ${releaseArgument(subject, acquire, one)}`));
  if (KEY.test(name) && !use.hasFallback) {
    const member = members.find((one) => KEY.test(one));
    return member === undefined && shared[0] !== undefined ? `given.${shared[0]}` : memberText(member ?? "");
  }
  const member = members.find((one) => OWNER.test(one) && !shared.includes(one));
  const own = given.find((one) => OWNER.test(one) && !shared.includes(one));
  if (OWNER.test(name) && member !== undefined) return memberText(member);
  if (hasValue && (OWNER.test(name) || !use.hasFallback)) return "held";
  if (OWNER.test(name) && own !== undefined) return `given.${own}`;
  return argumentFor(subject, parameter);
}

/** The functions that may release the entry's lock. One inside the entry belongs to its result, and has no path of its own. */
const offeredBeside = ({ uses }: Subject, { node, paths }: Entry): Node[] =>
  uses.nodes.filter((one) => isFunction(one) && !contains(node, one) && !contains(one, node) && paths.to(one));

/** The functions whose names say that they release, each with its distance from the entry. The nearest comes first. */
function namedReleasesOf(subject: Subject, entry: Entry): { readonly node: Node; readonly distance: number }[] {
  const { uses } = subject;
  const distanceOf = (f: Node): number =>
    2 * Number(uses.above(f, isClass) !== uses.above(entry.node, isClass)) +
    Number(topicOf(uses.title(f)) !== topicOf(entry.title));
  return offeredBeside(subject, entry)
    .filter((f) => namesRelease(uses.title(f)) && !namesSpecialRelease(uses.title(f)))
    .map((node) => ({ node, distance: distanceOf(node) }))
    .toSorted((a, b) => a.distance - b.distance);
}

/** Without a telling name, a function is tried only if no other could be the release. */
function onlyOtherFunction(subject: Subject, entry: Entry): Node | undefined {
  const { uses, graph } = subject;
  const others = offeredBeside(subject, entry).filter((f) => {
    const isPartOfAcquiring = graph.reaches(entry.node, f) || graph.reaches(f, entry.node);
    return !isPartOfAcquiring && !namesStart(uses.title(f)) && graph.outsideCallsIn(graph.reachedFrom(f)).length > 0;
  });
  const [only, second] = others;
  return only && !second && !namesUpkeep(uses.title(only)) ? only : undefined;
}

function callOf(subject: Subject, entry: Entry, node: Node): Release {
  const args = parametersOf(subject, node).map((one) => releaseArgument(subject, entry.node, one));
  // An optional token may choose between a release that compares and one that does not.
  const isToken = typeof subject.hints.free?.[""] === "string" && subject.hints.free[""] !== "OK";
  if (isToken && args.includes("undefined") && !args.some((one) => one.includes("held")))
    subject.open.add(`Do callers pass the result of ${entry.title}() to ${subject.uses.title(node)}()?`);
  return { node, call: promised(subject, node, `${entry.paths.to(node)?.()}${listOf(args)}`) };
}

interface UntestedRelease {
  readonly node: Node;
  /** The acquiring functions to which its name belongs. */
  readonly owners: readonly Entry[];
}

/**
 * The releases that belong to an acquiring function, as `releaseImport` does to `acquireImport`, and that the test
 * leaves out. An acquiring function may be tested, or only call the tested one, while its release has a mistake.
 *
 * @param called the names of everything that the driver and the tested code call
 */
export function untestedReleasesOf(
  subject: Subject,
  entries: readonly Entry[],
  entry: Entry,
  called: readonly string[],
): UntestedRelease[] {
  const { uses, graph } = subject;
  const acquired = entries.filter((one) => !one.isWrapper && one.isNamed && entry.paths.to(one.node));
  const released = called.filter(namesRelease).map(topicOf);
  return namedReleasesOf(subject, entry).flatMap(({ node }) => {
    const topic = topicOf(uses.title(node));
    const owners = acquired.filter(({ title }) => topicOf(title) === topic);
    const hasOwnWrite = graph.outsideCallsIn([node]).some((one) => WRITES.test(one));
    return owners.length > 0 && hasOwnWrite && !released.includes(topic) ? { node, owners } : [];
  });
}

/** @param mayGuess whether a function may be tried although its name does not say that it releases */
export function releaseOf(subject: Subject, entry: Entry, mayGuess: boolean): Release | undefined {
  const { uses, hints } = subject;
  const { free = {} } = hints;
  const methods = Object.keys(free).filter((key) => free[key] === FUNCTION_TAG);
  const method = methods.find((key) => /^(\d?|revoke|dispose)$/.test(key) || namesRelease(key));
  const [best, second] = namedReleasesOf(subject, entry);
  // The module's own function wins if it takes the handle, because it may do more than call the handle's method.
  const takesHandle = parametersOf(subject, best?.node).some(
    ([name, use]) => HANDLE.test(name) || use.parts.has(method ?? ""),
  );
  if (method !== undefined && !takesHandle) return { call: `${memberText(method)}()` };
  if (best !== undefined) {
    if (best.distance === second?.distance)
      subject.open.add(
        `Do callers release the lock with ${uses.title(best.node)}(), and not with ${uses.title(second.node)}()?`,
      );
    return callOf(subject, entry, best.node);
  }
  if (!mayGuess || methods.length > 1) return undefined;
  if (methods[0] !== undefined) return { call: `${memberText(methods[0])}()` };
  const only = onlyOtherFunction(subject, entry);
  return only && callOf(subject, entry, only);
}
