/** Finds options that work in a check, but that the older library of the user's project would silently drop. */
import lt from "semver/functions/lt.js";
import satisfies from "semver/functions/satisfies.js";
import { readModule } from "../../../engine/guest/paste/module.ts";
import { nameOf, Uses } from "../../../engine/guest/paste/uses.ts";
import { CompileError } from "../../../engine/guest/translate.ts";
import { lineOf, type Node, nodeIn, nodesIn } from "../../../engine/guest/tree.ts";
import { driverOffset, splitSource } from "../../../engine/labs/own/driver.ts";
import type { Untested } from "../../../engine/labs/own/source.ts";
import { librariesIn, type Package, packagesIn } from "../../../engine/systems/all/libraries.ts";
import { type Installed, installedName } from "./installed.ts";

interface NewerOptions {
  readonly packages: readonly Package[];
  /** The first release that has the options. */
  readonly since: string;
  /** The range of earlier prereleases that have them too. */
  readonly previews?: string;
  readonly names: readonly string[];
  /** Finds the options among the fields of these names. Without it, the name alone is telling. */
  readonly isOption?: (field: Node, uses: Uses) => boolean;
  /** What to write instead, and the range of releases that understand it. */
  readonly instead?: { readonly text: string; readonly range: string };
}

const NODE_REDIS: readonly Package[] = ["redis", "@redis/client"];

/**
 * Each version is from the package's changelog or its published source. No later release has removed any of these.
 * A library's newest options come first, so that the upgrade which the report names is enough for all that are used.
 */
const NEWER_OPTIONS: readonly NewerOptions[] = [
  { packages: NODE_REDIS, since: "5.10.0", names: ["matchValue"], isOption: isPassedToSet },
  {
    packages: NODE_REDIS,
    since: "5.0.0",
    previews: "2.0.0-next.4 || >=5.0.0-next.5",
    names: ["condition", "expiration"],
    isOption: (field, uses) => hasSetValue(field, uses) || isPassedToSet(field, uses),
    // `redis` 4 uses `@redis/client` 1.
    instead: { text: "Write { NX: true, PX: ms }", range: "1 || 4" },
  },
  { packages: ["redis"], since: "4.0.0", previews: ">=4.0.0-next.4", names: ["NX", "XX", "PX", "EX", "PXAT", "EXAT"] },
  { packages: ["ioredis"], since: "5.9.0", names: ["blockingTimeout"] },
  { packages: ["ioredis"], since: "5.4.0", names: ["socketTimeout"] },
  { packages: ["ioredis"], since: "4.25.0", names: ["commandTimeout"] },
  { packages: ["pg"], since: "8.8.0", names: ["lock_timeout"] },
  { packages: ["pg"], since: "7.17.0", names: ["idle_in_transaction_session_timeout"] },
  { packages: ["pg"], since: "7.7.0", names: ["query_timeout"] },
  { packages: ["pg"], since: "7.3.0", names: ["statement_timeout"] },
  { packages: ["redlock"], since: "5.0.0-beta.1", names: ["automaticExtensionThreshold"] },
  { packages: ["redis-semaphore"], since: "5.5.0", names: ["acquiredExternally"] },
  {
    packages: ["redis-semaphore"],
    since: "5.5.0",
    names: ["identifier"],
    isOption: (field, uses) => isPassedTo(/(Mutex|Semaphore)$/, 2, field, uses),
  },
  { packages: ["redis-semaphore"], since: "5.4.0", names: ["identifierSuffix"] },
  { packages: ["redis-semaphore"], since: "5.3.0", names: ["externallyAcquiredIdentifier"] },
  { packages: ["redis-semaphore"], since: "5.2.0", names: ["acquireAttemptsLimit"] },
  { packages: ["redis-semaphore"], since: "4.1.0", names: ["onLockLost"] },
];

function isPassedToSet(field: Node, uses: Uses): boolean {
  return isPassedTo(/^set$/i, 2, field, uses);
}

function hasSetValue(field: Node, uses: Uses): boolean {
  const values = uses.originsOf(nodeIn(field, "value") ?? nodeIn(field, "right") ?? field);
  const types = values.flatMap((one) => nodesIn(one, "properties")).flatMap((one) => nodesIn(one, "value"));
  return [...values, ...types].some((one) => /^([NX]X|[EP]X(AT)?|KEEPTTL|IFD?(EQ|NE))$/.test(String(one["value"])));
}

/** Whether the field's object may be an argument of such a call, at the position `from` or later. */
function isPassedTo(callee: RegExp, from: number, field: Node, uses: Uses): boolean {
  const target = nodeIn(nodeIn(field, "left"), "object");
  return uses.nodes
    .filter((one) => callee.test(nameOf(nodeIn(one, "callee"))))
    .flatMap((one) => nodesIn(one, "arguments").slice(from))
    .flatMap((one) => [one, ...nodesIn(one, "properties").flatMap((part) => nodesIn(part, "argument"))])
    .flatMap((one) => uses.originsOf(one))
    .some((one) => (target ? nameOf(one) === nameOf(target) : one.start <= field.start && field.end <= one.end));
}

function fieldIn(text: string, { names, isOption = () => true }: NewerOptions): Node | undefined {
  try {
    const uses = new Uses(readModule(text).tree);
    const fields = uses.nodes.flatMap((one) => {
      if (one.type === "ObjectExpression") return nodesIn(one, "properties");
      return one.type === "AssignmentExpression" && nodeIn(one, "left")?.type === "MemberExpression" ? one : [];
    });
    return fields.find((one) => names.includes(nameOf(one)) && isOption(one, uses));
  } catch (error) {
    // The check reports a text that does not parse.
    if (error instanceof CompileError) return undefined;
    throw error;
  }
}

export function ignoredOptionIn(source: string, installed: Installed): Untested | undefined {
  const { module, driver = "" } = splitSource(source);
  // Version 4 of redlock runs itself, so it drops the same options in the check.
  const used = packagesIn(source)
    .filter((name) => !librariesIn(source, [name]).includes("redlock4"))
    .map((name) => installedName(name, installed));
  for (const options of NEWER_OPTIONS) {
    const { packages, since, previews = since, instead } = options;
    const [name, version] =
      Object.entries(installed).find(
        ([one, its]) =>
          used.includes(one) && packages.includes(one as Package) && lt(its, since) && !satisfies(its, previews),
      ) ?? [];
    if (version === undefined) continue;
    const remedy = instead && satisfies(version, instead.range) ? instead.text : "Do without the option";
    const inModule = fieldIn(module, options);
    const field = inModule ?? fieldIn(driver, options);
    if (field !== undefined)
      return {
        untested: `Your project has ${name} ${version}, which ignores the option ${nameOf(field)}. A result with the newer version that runs here would not hold for it. ${remedy}, or upgrade to version ${since} or later.`,
        line: lineOf(field) + (inModule ? 0 : driverOffset(source)),
      };
  }
  return undefined;
}
