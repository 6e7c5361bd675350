/** Assembles the draft of a pasted module's driver. */
import type { Draft, Hints } from "../../labs/own/draft.ts";
import type { Untested } from "../../labs/own/source.ts";
import { markedRedlock } from "../../systems/all/libraries.ts";
import { CompileError } from "../translate.ts";
import { callsOf } from "./calls.ts";
import { loadingOf } from "./imports.ts";
import { instanceName } from "./paths.ts";
import { languageOf, mayUseRedis, unsimulatedIn } from "./stores.ts";
import { objectText, type Subject, subjectOf } from "./subject.ts";

const SECTION = `const section = () =>
  critical(async () => {
    const n = await counter.read();
    await work();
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

const REDLOCK_4 = /redlock\s*\.(un)?lock\(|["']clientError["']|\w\s*=\s*require\(["']redlock["']\)(?!\.)/i;
const REDLOCK_5 =
  /\.using\(|\.acquire\(\s*\[(?![^]*\.unlock\(\))|redlock["']\)\.default|automaticExtensionThreshold|ock\.release\(\)/;

const mentions = (lines: readonly string[], name: string): boolean =>
  new RegExp(`(?<![\\w.])${name}(?![\\w:-])`).test(lines.join("\n").replaceAll(/'.*?'|".*?"/g, ""));

function noteObstacles({ source, open, client }: Subject): void {
  const stores = unsimulatedIn(source);
  const hasOwnStore = mayUseRedis(source) ? /nx|redlock|\.eval|redis-semaphore/i : /etcd|["']pg["']/;
  if (stores.length > 0 && !hasOwnStore.test(source))
    open.add(
      `The module uses ${stores.join(" and ")}, which Lockstep does not simulate. It checks locks on Redis, etcd and the pg client.`,
    );
  if (client === "@upstash/redis" && /automaticDeserialization/.test(source))
    open.add("The option automaticDeserialization of @upstash/redis is not supported here.");
  if (/\.createClient\(|[^.]createClient\(/.test(source) && client === "redis" && !source.includes(".connect("))
    open.add(
      "The module never connects its node-redis client. Connect it in the driver, unless it is written for version 3, which is not supported here.",
    );
}

function statementsOf(subject: Subject, isRedlock4: boolean): string[] {
  const { source, given, instances } = subject;
  let calls = callsOf(subject, isRedlock4);
  if (calls === undefined) {
    subject.open.add(
      "No function seems to take a lock. Call yours from the driver, or export a client: export default async function client() { … }",
    );
    calls = ["// Take the lock, await section(), and release the lock."];
  }
  if (
    /advisory_xact/i.test(source) &&
    !/["'`]\s*(begin|start transaction)/i.test(source) &&
    mentions([...calls, ...instances], "connection")
  ) {
    subject.guesses.add("The caller holds a transaction open around the lock.");
    calls = ['await connection.query("BEGIN");', ...calls, 'await connection.query("COMMIT");'];
  }
  return [
    ...loadingOf(subject),
    ...(given.size > 0 ? [`const given = ${objectText([...given].map((one) => one.join(": ")))};`] : []),
    ...instances.map((one, i) => `const ${instanceName(i)} = ${one};`),
    ...calls,
  ];
}

function bodyOf(subject: Subject, marked: string | undefined): string {
  const { guesses, client } = subject;
  const seemsRedlock4 =
    marked === undefined &&
    /redlock/i.test(subject.source) &&
    REDLOCK_4.test(subject.source) &&
    !REDLOCK_5.test(subject.source);
  noteObstacles(subject);
  const statements = statementsOf(subject, seemsRedlock4 || marked === "4");
  const clients = Object.entries({ redis: REDIS[client], ...OTHER_CLIENTS }).filter(([name]) =>
    mentions(statements, name),
  );
  const lines = [...clients.map(([name, [, make]]) => `const ${name} = ${make};`), ...statements];
  const used = (...names: string[]): string => objectText(names.filter((name) => mentions([...lines, SECTION], name)));
  if (mentions(lines, "upstash"))
    guesses.add("Upstash behaves like one Redis server behind ioredis. Its HTTP transport is not simulated.");
  else if (mentions(lines, "redis"))
    guesses.add(
      `The application's Redis client is ${client === "redis" ? "node-redis" : client} with default options.`,
    );
  if (seemsRedlock4) guesses.add("The module is written for redlock 4.");
  if (/fenc|signal/i.test(subject.source)) guesses.add("The work uses no fencing token and no abort signal.");
  return [
    ...[...subject.open].map((one) => `// Open: ${one}`),
    ...[...guesses].map((one) => `// Guess: ${one.replaceAll(/\s/g, " ")}`),
    ...(seemsRedlock4 ? ["// lockstep: redlock 4"] : []),
    ...new Set(clients.map(([, [statement]]) => statement)),
    ...(mentions(lines, "nodeRedis") ? ['import nodeRedis from "redis";'] : []),
    ...(mentions(lines, "Redlock") ? ['import Redlock from "redlock";'] : []),
    `import ${used("load", "local", "logger", "standIn", "unknown", "upstash")} from "lockstep/driver";`,
    `import ${used("counter", "critical", "me", "sleep", "work")} from "lockstep/lab";\n`,
    "export default async function client() {",
    ...lines.map((one) => `  ${one}`),
    "}\n",
    SECTION,
  ].join("\n");
}

/** A text that does not parse gets no draft. */
export function draftDriver(text: string, hints: Hints): Draft | Untested {
  try {
    const subject = subjectOf(text, hints);
    return { body: bodyOf(subject, markedRedlock(text)), unsettled: [...subject.unsettled] };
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
