/** Writes the call that releases the lock. A lone run then checks that it frees the key. */
import { FUNCTION_TAG, OBJECT_TAG } from "../../labs/own/draft.ts";
import type { Node } from "../tree.ts";
import { argumentFor, fieldsOf, KEY, listOf, type Parameter, parametersOf } from "./arguments.ts";
import { memberText } from "./grant.ts";
import type { Paths } from "./paths.ts";
import { objectText, type Subject } from "./subject.ts";
import { ARGUMENTS, clientFor } from "./values.ts";

export const RELEASE = /release|unlock|^free|^(remove|del(ete)?|clear|drop)\w*lock/i;
const HANDLE = /(lock|handle|lease)$/i;
const OWNER = /token|owner|value|val$|id$|identifier|holder|secret|nonce/i;

function releaseArgument(subject: Subject, acquire: Node, parameter: Parameter): string {
  const [name, use] = parameter;
  const { free = {}, shared = [] } = subject.hints;
  const given = [...subject.given.keys()];
  const members = Object.keys(free).filter(Boolean);
  const isObject = free[""] === OBJECT_TAG;
  const hasValue = free[""] !== undefined && free[""] !== true && free[""] !== "OK";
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

/** @param release the module's function for releasing, if it has one */
export function releaseOf(
  subject: Subject,
  paths: Paths,
  acquire: Node,
  release: Node | undefined,
): string | undefined {
  const { free = {} } = subject.hints;
  const method = Object.keys(free).find(
    (key) => free[key] === FUNCTION_TAG && (/^(\d?|revoke|dispose)$/.test(key) || RELEASE.test(key)),
  );
  // The module's own function wins if it takes the handle, because it may do more than call the handle's method.
  const parameters = parametersOf(subject, release);
  const takesHandle = parameters.some(([name, use]) => HANDLE.test(name) || use.parts.has(method ?? ""));
  if (method !== undefined && !takesHandle) return `${memberText(method)}()`;
  return paths.to(
    release,
    (path) => path + listOf(parameters.map((one) => releaseArgument(subject, acquire, one))),
  )?.();
}
