/** Assembles the draft of a pasted module's driver. */
import type { Draft, Hints } from "../../labs/own/draft.ts";
import type { Untested } from "../../labs/own/source.ts";
import { markedRedlock } from "../../systems/all/libraries.ts";
import { CompileError } from "../translate.ts";
import { WITH_CALLBACK } from "./callbacks.ts";
import { callsOf } from "./calls.ts";
import { statementsOf } from "./statements.ts";
import { languageOf, mayUseRedis, unsimulatedIn } from "./stores.ts";
import { mentions, objectText, type Subject, subjectOf } from "./subject.ts";

const SECTION = `const section = () =>
  critical(async () => {
    const n = await counter.read();
    await trial.work();
    await counter.write(n + 1);
  });
`;

/** The import and the expression for each client that a driver may create. */
const REDIS = {
  ioredis: ['import Redis from "ioredis";', "new Redis()"],
  redis: ['import { createClient } from "redis";', 'await createClient().on("error", () => {}).connect()'],
  "@upstash/redis": ['import Redis from "ioredis";', "upstash(new Redis())"],
};
const OTHER_CLIENTS = {
  etcd: ['import { Etcd3 } from "etcd3";', "new Etcd3()"],
  pool: ['import pg from "pg";', 'new pg.Pool().on("error", () => {})'],
  connection: ['import pg from "pg";', '(await new pg.Pool().connect()).on("error", () => {})'],
};

/** Only redlock 4 has `redlock.lock(…)`, the event "clientError", and a class that `require("redlock")` returns. */
const REDLOCK_4 = /redlock\s*\.(un)?lock\(|["']clientError["']|\w\s*=\s*require\(["']redlock["']\)(?!\.)/i;
/** Only redlock 5 has `using(…)`, `acquire([…])` without `unlock()`, a default export, and `lock.release()`. */
const REDLOCK_5 =
  /\.using\(|\.acquire\(\s*\[(?![^]*\.unlock\(\))|redlock["']\)\.default|automaticExtensionThreshold|ock\.release\(\)/;
/** `SET … NX`, `setnx`, a script or a lock library. Without one, the module may use Redis only as a cache. */
const LOCKS_ON_REDIS = /nx|redlock|\.eval|redis-semaphore/i;
const USES_ETCD_OR_PG = /etcd|["']pg["']/;
/** As in `fencingToken` or `signal.aborted`. */
const GUARDS_WORK = /fenc|signal/i;

const isForRedlock4 = (source: string): boolean =>
  /redlock/i.test(source) && REDLOCK_4.test(source) && !REDLOCK_5.test(source);

function noteObstacles({ source, open, client }: Subject): void {
  const stores = unsimulatedIn(source);
  const hasSimulatedStore = (mayUseRedis(source) ? LOCKS_ON_REDIS : USES_ETCD_OR_PG).test(source);
  if (stores.length > 0 && !hasSimulatedStore)
    open.add(
      `The module uses ${stores.join(" and ")}, which Lockstep does not simulate. It checks locks on Redis, etcd and the pg client.`,
    );
  if (client === "@upstash/redis" && source.includes("automaticDeserialization"))
    open.add("The option automaticDeserialization of @upstash/redis is not supported here.");
  if (client === "redis" && source.includes("createClient(") && !source.includes(".connect("))
    open.add(
      "The module never connects its node-redis client. Connect it in the driver, unless it is written for version 3, which is not supported here.",
    );
}

function draftOf(subject: Subject, marked: string | undefined): Draft {
  const { guesses, client } = subject;
  const seemsRedlock4 = marked === undefined && isForRedlock4(subject.source);
  noteObstacles(subject);
  const calls = callsOf(subject, seemsRedlock4 || marked === "4");
  const { setup, call, isConcurrent } = statementsOf(subject, calls);
  const clients = Object.entries({ redis: REDIS[client], ...OTHER_CLIENTS }).filter(([name]) =>
    mentions([...setup, ...call], name),
  );
  // A caller that passes a connection has its own, because a session may take its advisory lock again.
  const isPerCall = (name: string): boolean => name === "connection" && !mentions(setup, name);
  const declared = (perCall: boolean): string[] =>
    clients
      .filter(([name]) => isPerCall(name) === perCall)
      .map(
        ([name, [, make = ""]]) =>
          `const ${name} = ${make.replace("()", () => `(${subject.clientOptions.get(name) ?? ""})`)};`,
      );
  const lines = [
    ...declared(false),
    ...setup,
    `await trial.calls(async (${mentions(call, "me") ? "me" : ""}) => {`,
    ...[...declared(true), ...call].map((one) => `  ${one}`),
    isConcurrent ? "});" : "}, 1);",
  ];
  const used = (...names: string[]): string => objectText(names.filter((name) => mentions([...lines, SECTION], name)));
  if (mentions(lines, "upstash"))
    guesses.add("Upstash behaves like one Redis server behind ioredis. Its HTTP transport is not simulated.");
  else if (mentions(lines, "redis"))
    guesses.add(
      `The application's Redis client is ${client === "redis" ? "node-redis" : client} with ${subject.clientOptions.has("redis") ? "its retry and timeout" : "default"} options.`,
    );
  if (mentions(lines, "logger")) guesses.add("Loggers and metrics only log, and never throw.");
  if (seemsRedlock4) guesses.add("The module is written for redlock 4.");
  if (GUARDS_WORK.test(subject.source)) guesses.add("The work uses no fencing token and no abort signal.");
  const body = [
    ...[...subject.open].map((one) => `// Open: ${one}`),
    ...[calls.coverage ?? [], ...guesses].flat().map((one) => `// Guess: ${one.replaceAll(/\s/g, " ")}`),
    ...(seemsRedlock4 ? ["// lockstep: redlock 4"] : []),
    ...new Set(clients.map(([, [statement]]) => statement)),
    ...(mentions(lines, "nodeRedis") ? ['import nodeRedis from "redis";'] : []),
    ...(mentions(lines, "Redlock") ? ['import Redlock from "redlock";'] : []),
    `import ${used("load", "local", "logger", "standIn", "trial", "unknown", "upstash")} from "lockstep/driver";`,
    `import ${used("counter", "critical", ...(mentions(setup, "me") ? ["me"] : []), "sleep")} from "lockstep/lab";\n`,
    "export default async function client() {",
    ...lines.map((one) => `  ${one}`),
    "}\n",
    ...(mentions(lines, "withCallback") ? [WITH_CALLBACK] : []),
    SECTION,
  ].join("\n");
  const { candidates, independent, unreleased } = calls;
  return { body, candidates, independent, unreleased, unsettled: [...subject.unsettled], invented: subject.invented };
}

/** A text that does not parse gets no draft. */
export function draftDriver(text: string, hints: Hints): Draft | Untested {
  try {
    return draftOf(subjectOf(text, hints), markedRedlock(text));
  } catch (error) {
    if (!(error instanceof CompileError)) throw error;
    const language = languageOf(text);
    if (language === undefined) return { untested: error.message, line: error.line };
    return {
      untested: `This looks like ${language}, and only JavaScript and TypeScript run here. Use lockstep explore to test an etcd program in any language, or start from the built-in lock that is closest to yours.`,
      line: 0,
    };
  }
}
