/** Holds a guess about an import against the file that defines it, and asks where the file does not bear it out. */
import { nodesIn } from "../tree.ts";
import { addressFor } from "./constants.ts";
import { forwardsLike } from "./forwarding.ts";
import {
  type ClientKind,
  clientKindOf,
  type ClientOption,
  givenText,
  optionsIn,
  peculiaritiesOf,
} from "./imported-clients.ts";
import { isFromEnvironment, literalOf, literalText } from "./literals.ts";
import type { Origin } from "./origins.ts";
import { fitsClient } from "./stores.ts";
import type { Subject } from "./subject.ts";
import type { Use } from "./uses.ts";

/** A value that the driver supplies. Without an origin, there is no file to hold a guess against. */
export interface Imported {
  readonly name: string;
  readonly use: Use;
  /** Names the value's source in a refusal. */
  readonly where: string;
  readonly origin: Origin | undefined;
}

/** A driver is saved in run files and links, so it must not quote credentials. */
const SECRET = /password|secret|credential|api_?key|:\/\//i;
const UNIQUE = /random|uuid|nanoid|ulid|cuid/i;
const VARYING = new RegExp(`${UNIQUE.source}|\\bDate\\b|\\bpid\\b|hostname|\\+\\+`, "i");

/** Any address and login reach a simulated server. */
const isAddress = (name: string): boolean =>
  addressFor(name) !== undefined || SECRET.test(name) || /(redis|db|pg)_?(user(name)?|tls)$/i.test(name);

const titleOf = (kind: ClientKind): string => (kind === "redis" ? "node-redis" : kind);

function definitionOf(origin: Origin): string {
  if (origin.kind === "package") return origin.name + origin.path;
  return origin.kind === "written" ? origin.file.textOf(origin.node) : "";
}

/** @param question completes the sentence "Does NAME …?" */
export function askUnless(
  subject: Subject,
  { name, origin }: Imported,
  question: string,
  isConfirmed: (origin: Origin) => boolean,
): void {
  if (origin === undefined || isConfirmed(origin)) return;
  const ending = ` ${question}? Its definition in your project does not confirm that.`;
  // One question names all that it is about.
  const earlier = [...subject.open].find((one) => one.endsWith(ending));
  const names = new Set(
    earlier
      ?.slice(0, -ending.length)
      .replace(/^Does (each of )?/, "")
      .split(", "),
  ).add(name);
  subject.open.delete(earlier ?? "");
  subject.open.add(`Does ${names.size > 1 ? "each of " : ""}${[...names].join(", ")}${ending}`);
}

export const isUnique = (origin: Origin): boolean => UNIQUE.test(definitionOf(origin));
export const isSteady = (origin: Origin): boolean => origin.kind === "written" && !VARYING.test(definitionOf(origin));
export const readsEnvironment = (origin: Origin): boolean => definitionOf(origin).includes("process.env[");
export const sleepsForMs = (origin: Origin): boolean => /^[^*]*setTimeout[^*]*$/.test(definitionOf(origin));

export function isUnknowable(origin: Origin): boolean {
  const literal = literalOf(origin);
  return literal !== undefined && isFromEnvironment(literal);
}

/** The text of the constant that the file defines, unless its members are better read one by one. */
export function constantIn(subject: Subject, { name, use, origin }: Imported): string | undefined {
  const literal = literalOf(origin);
  if (literal === undefined || isFromEnvironment(literal) || use.isClientOptions) return undefined;
  const { value, unset } = literal;
  const keys = [...use.parts.keys()];
  const isRecord = typeof value === "object" && value !== null && !Array.isArray(value);
  if (isRecord && !use.isRead && keys.length > 0 && keys.every((key) => key in value)) return undefined;
  const text = literalText(value);
  if (isAddress(name) || SECRET.test(text)) return undefined;
  for (const variable of unset) subject.guesses.add(`${variable} is unset.`);
  return text;
}

/** Asks about an invented setting that the file computes in a way that cannot be read. */
export function checkSetting(subject: Subject, imported: Imported, value: string): void {
  if (isAddress(imported.name)) return;
  if (value.includes("${me}"))
    askUnless(subject, imported, "differ between processes", (one) => isUnique(one) || isUnknowable(one));
  else askUnless(subject, imported, `have the value ${value}`, isUnknowable);
}

/** @returns the options that the driver's client gets, as the text of an object, or "" */
function sortOut(
  subject: Subject,
  name: string,
  options: readonly ClientOption[],
  others: readonly string[] = [],
): string {
  const named = (kind: ClientOption["is"]): string[] => options.flatMap((one) => (one.is === kind ? one.name : []));
  const differences = [...named("decisive").map((option) => `the option ${option}`), ...others];
  if (differences.length > 0)
    subject.open.add(
      `Your project gives ${name} ${differences.join(", ")}, and the driver does not. Does the lock behave the same without that?`,
    );
  if (named("guessed").length > 0)
    subject.guesses.add(`The lock does not depend on ${named("guessed").join(", ")} of ${name}.`);
  return givenText(options);
}

export const checkOptions = (subject: Subject, { name, origin }: Imported): string =>
  sortOut(subject, name, optionsIn(origin));

/** @returns the options that the driver's client gets, as the text of an object, or "" */
export function checkClient(subject: Subject, imported: Imported, kind: ClientKind): string {
  const { name, use, origin } = imported;
  const real = clientKindOf(origin);
  if (real === undefined) {
    askUnless(subject, imported, `come straight from ${titleOf(kind)}`, () => false);
    return "";
  }
  if (real !== kind)
    subject.open.add(
      `Your project makes ${name} with ${titleOf(real)}, and the driver with ${titleOf(kind)}. Which is right?`,
    );
  const { options, others } = peculiaritiesOf(origin);
  const given = sortOut(subject, name, options, others);
  const isMisfit = use.parts.get("set")?.calls.some((call) => {
    const third = nodesIn(call, "arguments")[2];
    const foreign = subject.client === "ioredis" ? "ObjectExpression" : "Literal";
    return third?.type === foreign && !fitsClient(subject.client, "set", call);
  });
  if (real === subject.client && isMisfit)
    subject.open.add(
      `Your project makes ${name} with ${titleOf(real)}, whose set() does not take its options in the module's form. Is that the client that the lock uses?`,
    );
  return real === kind ? given : "";
}

export function checkWrapper(subject: Subject, imported: Imported, standIn: string): void {
  askUnless(subject, { ...imported, name: `${imported.name}()` }, "behave like its stand-in in the driver", (origin) =>
    forwardsLike(origin, standIn, imported.use, subject.client),
  );
}
