/** Writes the driver's statements that call the chosen entry: the function of a pasted module that takes the lock. */
import type { Candidate } from "../../labs/own/draft.ts";
import { allIn, lineOf, type Node, nodeIn, nodesIn } from "../tree.ts";
import { argumentsOf, sectionsOf } from "./arguments.ts";
import { isWorkWithCallback, promised } from "./callbacks.ts";
import { coverageOf, noteUntested, placeOf } from "./coverage.ts";
import { entriesOf, type Entry, isIndependent } from "./entries.ts";
import { namesStart } from "./entry-names.ts";
import { grantTestOf, OBSERVATION } from "./grant.ts";
import { Paths } from "./paths.ts";
import { needsTransaction } from "./postgres.ts";
import { releaseOf } from "./release.ts";
import { guess, mentions, type Subject, unknownText } from "./subject.ts";
import { isFunction, nameOf } from "./uses.ts";

/** Without this wait, a call would come before its client has connected, and before it has noticed any outage. */
const CONNECTING = "await sleep(200); // The client connects.";

export interface Calls {
  /** The statements that prepare the module, once. */
  readonly starts: readonly string[];
  /** The statements that take the lock, enter the section and release the lock. */
  readonly call: readonly string[];
  /** The sentence that names the functions to which a verdict applies. */
  readonly coverage?: string;
  readonly candidates: readonly Candidate[];
  readonly independent: readonly number[];
  readonly unreleased: readonly number[];
}

/** The statements after the entry's call, and the module's release function if they call one. */
interface Sequel {
  readonly lines: readonly string[];
  readonly release?: Node | undefined;
}

const guarded = (body: readonly string[], release: string): string[] => [
  "try {",
  ...body.map((line) => `  ${line}`),
  "} finally {",
  `  await ${release};`,
  "}",
];

const SECTION = ["await section();"];

/** Top-level statements such as `for (…) {}`, `main()`, `await main()` and `void main()`. */
function runsOnLoad(statement: Node): boolean {
  const expression = nodeIn(statement, "expression")?.type ?? "";
  return (
    statement.type.startsWith("For") || ["CallExpression", "AwaitExpression", "UnaryExpression"].includes(expression)
  );
}

/** A demonstration at the end of the file would compete with the driver's own call, so the draft asks about it. */
function noteOwnCall({ uses, open }: Subject, entry: Node): void {
  const seen = new Set<Node>();
  const reaches = (node: Node | undefined): boolean => {
    if (node === undefined || seen.has(node)) return false;
    seen.add(node);
    return node === entry || allIn(node).some((one) => reaches(uses.functionNamed(nameOf(nodeIn(one, "callee")))));
  };
  const statement = nodesIn(uses.nodes[0], "body").find((one) => runsOnLoad(one) && reaches(one));
  if (statement)
    open.add(`Line ${lineOf(statement)} may take the lock as the module loads. Should every client run it?`);
}

const callOf = (subject: Subject, paths: Paths, f: Node): string =>
  `await ${promised(subject, f, `${paths.to(f)?.()}${argumentsOf(subject, f)}`)};`;

/** The driver's own variables, as in `subject.release(given.name)`. */
const DRIVER_PREFIX = /\b(subject|given)\./g;
/** Captures `release(name, done)` in `withCallback((done) => release(name, done))`. */
const CALLBACK_ADAPTER = /^withCallback\(.*?=> (.*)\)$/;

/** A call of the driver, as the module's author would write it. */
const displayed = (call: string): string =>
  call.replace("subject.default.", "").replaceAll(DRIVER_PREFIX, "").replace(CALLBACK_ADAPTER, "$1");

function sequelOf(subject: Subject, entry: Entry, endsWithCommit: boolean): Sequel {
  const { hints, open, guesses } = subject;
  if (entry.isWrapper) return { lines: [] };
  if (hints.isObserving) return { lines: OBSERVATION };
  const test = grantTestOf(subject, entry.node);
  const release = releaseOf(subject, entry, !endsWithCommit);
  if (release !== undefined) {
    guesses.add(`The caller releases the lock with ${displayed(release.call)} in a finally block.`);
    return { lines: [...test, ...guarded(SECTION, release.call)], release: release.node };
  }
  if (endsWithCommit) return { lines: [...test, ...SECTION] };
  open.add(`Which call releases the lock that ${entry.title}() takes?`);
  // Until a run has shown the entry's result, that result may have a release method. A driver that never released
  // would be blamed on the module, so this one calls a placeholder.
  const isUnobserved = hints.free === undefined;
  return { lines: [...test, ...(isUnobserved ? guarded(SECTION, `${unknownText("the release")}(held)`) : SECTION)] };
}

function startsOf(subject: Subject, { node, paths }: Entry): string[] {
  const { uses } = subject;
  // A start function that the module calls itself must not run twice.
  const isCalled = (f: Node): boolean =>
    uses.references(uses.title(f)).some((one) => uses.above(one)?.type === "CallExpression");
  const isStart = (f: Node): boolean => isFunction(f) && f !== node && namesStart(uses.title(f));
  const starts = uses.nodes
    .filter((f) => isStart(f) && paths.to(f) && !isCalled(f))
    .map((f) => guess(subject, callOf(subject, paths, f), `A process first calls ${uses.title(f)}().`));
  return [...starts, CONNECTING];
}

function noteUnclearWork(subject: Subject, entry: Entry): void {
  const sections = sectionsOf(subject, entry.node);
  const names = sections.map(([name]) => name);
  if (names.length > 1) subject.open.add(`Which of ${names.join(" and ")} is the work that needs the lock?`);
  else if (sections.some(([, use]) => isWorkWithCallback(subject, use)))
    subject.open.add(
      `${names[0]} gets an error or a callback, which the driver's section ignores. What does your work do with it?`,
    );
}

function callsThrough(subject: Subject, entries: readonly Entry[], entry: Entry): Omit<Calls, "candidates"> {
  const { graph, instances, guesses } = subject;
  noteOwnCall(subject, entry.node);
  noteUnclearWork(subject, entry);
  const starts = startsOf(subject, entry);
  const first = `${entry.isWrapper ? "" : "const held = "}${callOf(subject, entry.paths, entry.node)}`;
  const inTransaction = needsTransaction(subject, entry.node) && mentions([first, ...instances], "connection");
  const { lines, release } = sequelOf(subject, entry, inTransaction);
  const called = release ? [entry.node, release] : [entry.node];
  const unreleased = noteUntested(subject, entries, entry, called);
  const coverage = coverageOf(subject, entries, entry, called);
  const tested = graph.reachedFrom(...called);
  const independent = entries.flatMap((one, index) => (isIndependent(subject, one, entry, tested) ? index : []));
  const call = [first, ...lines];
  if (!inTransaction) return { starts, call, coverage, independent, unreleased };
  guesses.add("The caller holds a transaction open around the lock, and its COMMIT releases the lock.");
  return {
    starts,
    call: ['await connection.query("BEGIN");', ...guarded(call, 'connection.query("COMMIT")')],
    coverage,
    independent,
    unreleased,
  };
}

/** The calls for a module that only configures Redlock. */
function instanceCallOf(subject: Subject, isRedlock4: boolean): string[] | undefined {
  const paths = new Paths(subject, true);
  const isNewRedlock = (node: Node): boolean =>
    node.type === "NewExpression" && nameOf(nodeIn(node, "callee")).toLowerCase() === "redlock";
  const instance = subject.uses.nodes
    .filter(isNewRedlock)
    .map((one) => paths.to(one))
    .find(Boolean);
  if (instance === undefined) return undefined;
  subject.guesses.add(
    "The verdict covers only the Redlock instance. Callers acquire one resource from it for 10 s, and release it in a finally block.",
  );
  return [
    `const held = await ${instance()}.acquire(["resource"], 10000);`,
    ...guarded(SECTION, isRedlock4 ? "held.unlock()" : "held.release()"),
  ];
}

function placeholder({ open }: Subject): string[] {
  open.add(
    "No function seems to take a lock. Call yours from the driver, or export a client: export default async function client() { … }",
  );
  return ["// Take the lock, await section(), and release the lock."];
}

export function callsOf(subject: Subject, isRedlock4: boolean): Calls {
  const entries = entriesOf(subject);
  const candidates = entries.map(({ node, isWrapper, isNamed, hasLockCommand }) => ({
    place: placeOf(subject, node),
    isWrapper,
    isNamed,
    hasLockCommand,
  }));
  const { entry: index = 0 } = subject.hints;
  const entry = index === null ? undefined : entries[index];
  if (entry !== undefined) return { ...callsThrough(subject, entries, entry), candidates };
  return {
    starts: [CONNECTING],
    call: instanceCallOf(subject, isRedlock4) ?? placeholder(subject),
    candidates,
    independent: [],
    unreleased: [],
  };
}
