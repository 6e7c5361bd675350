/** Built-in SQL functions: advisory locks, clocks, and the administrative functions that find and end a lock holder. */
import { md5 } from "@noble/hashes/legacy.js";
import { bytesToHex } from "@noble/hashes/utils.js";
import { utf8Encode } from "../../../base/bytes.ts";
import { SECOND } from "../../../base/units.ts";
import { extreme } from "./aggregates.ts";
import { cast, commonType, isImplicit, strictExpression, type TypedExpression } from "./casts.ts";
import { isInCatalog } from "./catalog.ts";
import { isEngine8 } from "./engine8.ts";
import { fail, unsupported } from "./errors.ts";
import type { Execution, LockSpec } from "./execution.ts";
import { hashtext, hashtextExtended } from "./hashtext.ts";
import { intervalOf, microsOf } from "./interval.ts";
import { advisoryTag, blockersOf, release, waitOf } from "./locks.ts";
import type { LockMode } from "./modes.ts";
import { numericText, toScaledInteger } from "./numeric.ts";
import { RELEASE } from "./protocol.ts";
import type { PgSession } from "./state.ts";
import { setSetting, shownSetting } from "./utility.ts";
import { inRange, INSTANT, TIMESTAMP, type SqlType, type SqlValue } from "./values.ts";

type Body = (run: Execution, args: never, hasWaited: boolean) => SqlValue;
type Builtin = readonly [name: string, takes: readonly SqlType[], gives: SqlType, body: Body];

const VOID = "";
const SLEEP_SECONDS_MAX = 1e9;
const KEYS: readonly (readonly SqlType[])[] = [["bigint"], ["integer", "integer"]];

function advisory(takes: readonly SqlType[], mode: LockMode, suffix: string): Builtin[] {
  const locks = (["session", "transaction"] as const).flatMap((scope): Builtin[] => {
    const name = `advisory_${scope === "session" ? "" : "xact_"}lock${suffix}`;
    const wanted = (key: bigint[]): LockSpec => ({ kind: "advisory", tag: advisoryTag(key), mode, scope });
    return [
      [
        `pg_${name}`,
        takes,
        "void",
        (run, key: bigint[], hasWaited) => (hasWaited || run.tryLock(wanted(key)) ? VOID : run.queueFor(wanted(key))),
      ],
      [`pg_try_${name}`, takes, "boolean", (run, key: bigint[]) => run.tryLock(wanted(key))],
    ];
  });
  return [
    ...locks,
    [`pg_advisory_unlock${suffix}`, takes, "boolean", (run, key: bigint[]) => unlock(run, advisoryTag(key), mode)],
  ];
}

/** Releases one acquisition, preferring this client's if the pooled session has served several. */
function unlock(run: Execution, tag: string, mode: LockMode): boolean {
  const { pid, settings } = run.session;
  const own = run.db.locks.held.filter(
    (lock) => lock.pid === pid && lock.tag === tag && lock.mode === mode && lock.scope === "session",
  );
  const one = own.findLast(({ by }) => by === settings.application_name) ?? own.at(-1);
  if (one === undefined) run.sendNotice("WARNING", "01000", `you don't own a lock of type ${mode}Lock`);
  else release(run.db.locks, pid, (lock) => lock === one);
  return one !== undefined;
}

function unlockAll({ db, session }: Execution): SqlValue {
  release(db.locks, session.pid, ({ scope }) => scope === "session");
  return VOID;
}

function signalFunction(signal: PgSession["signal"]): Body {
  return (run, [pid]: [bigint]) => {
    const session = run.db.sessions.find((one) => one.pid === Number(pid));
    if (session === undefined) run.sendNotice("WARNING", "01000", `PID ${pid} is not a PostgreSQL backend process`);
    else if (session.signal !== "terminate") session.signal = signal;
    // A session that signals itself handles the signal before it can respond.
    if (session === run.session) run.suspend({ on: "sleep", until: run.now.mono });
    return session !== undefined;
  };
}

function sleep(run: Execution, [seconds]: [string], hasWaited: boolean): SqlValue {
  const span = Math.round(Math.min(Number(seconds), SLEEP_SECONDS_MAX) * SECOND);
  return hasWaited || span <= 0 ? VOID : run.suspend({ on: "sleep", until: run.now.mono + span });
}

function blockingPids({ db }: Execution, [pid]: [bigint]): SqlValue {
  const waiter = waitOf(db.locks, Number(pid));
  return `{${[...new Set(waiter && blockersOf(db.locks, waiter).map((lock) => lock.pid))].join(",")}}`;
}

function setConfig(run: Execution, [name, value, isLocal]: [string, string, boolean]): SqlValue {
  setSetting(run, name, value, isLocal);
  return shownSetting(run, name);
}

const BUILTINS: readonly Builtin[] = [
  ...KEYS.flatMap((takes) => [...advisory(takes, "Exclusive", ""), ...advisory(takes, "Share", "_shared")]),
  ["pg_advisory_unlock_all", [], "void", unlockAll],
  ["hashtext", ["text"], "integer", (_, [text]: [string]) => hashtext(text)],
  ...["now", "current_timestamp", "transaction_timestamp"].map(
    (name): Builtin => [name, [], INSTANT, (run) => BigInt(run.transaction.beganAtWall)],
  ),
  ["statement_timestamp", [], INSTANT, (run) => BigInt(run.query.cameAtWall)],
  ["clock_timestamp", [], INSTANT, (run) => BigInt(run.now.wall)],
  ["pg_sleep", ["numeric"], "void", sleep],
  ["pg_backend_pid", [], "integer", (run) => BigInt(run.session.pid)],
  ["pg_blocking_pids", ["integer"], "integer[]", blockingPids],
  ["pg_cancel_backend", ["integer"], "boolean", signalFunction("cancel")],
  ["pg_terminate_backend", ["integer"], "boolean", signalFunction("terminate")],
  ["pg_is_in_recovery", [], "boolean", (run) => run.db.isStandby],
  ["current_setting", ["text"], "text", (run, [name]: [string]) => shownSetting(run, name)],
  ["set_config", ["text", "text", "boolean"], "text", setConfig],
];

function atTimeZone(_: Execution, [zone, at]: [string, bigint]): SqlValue {
  return /^(utc|gmt|etc\/utc)$/i.test(zone) ? at : unsupported(`the time zone "${zone}"`);
}

function makeInterval(_: Execution, [days, hours, minutes, seconds]: [bigint, bigint, bigint, string]): SqlValue {
  return intervalOf(((days * 24n + hours) * 60n + minutes) * 60_000_000n + toScaledInteger(seconds, 6), days);
}

/** Positions start at 1, and those before the text count towards the length. */
function substring(_: Execution, [text, from, length]: [string, bigint, bigint?]): SqlValue {
  if (length !== undefined && length < 0n) fail("22011", "negative substring length not allowed");
  const start = Number(from) - 1;
  const end = length === undefined ? Infinity : start + Number(length);
  return Array.from(text).slice(Math.max(0, start), Math.max(0, end)).join("");
}

/** The functions that engine 8 does not support. */
const NEW_BUILTINS: readonly Builtin[] = [
  ["timezone", ["text", TIMESTAMP], INSTANT, atTimeZone],
  ["timezone", ["text", INSTANT], TIMESTAMP, atTimeZone],
  ["localtimestamp", [], TIMESTAMP, (run) => BigInt(run.transaction.beganAtWall)],
  ["make_interval", ["integer", "integer", "integer", "numeric"], "interval", makeInterval],
  ["extract", [INSTANT], "numeric", (_, [at]: [bigint]) => numericText(at, 6)],
  ["extract", ["interval"], "numeric", (_, [span]: [bigint]) => numericText(microsOf(span), 6)],
  [
    "cardinality",
    ["integer[]"],
    "integer",
    (_, [list]: [string]) => BigInt(list === "{}" ? 0 : list.split(",").length),
  ],
  [
    "hashtextextended",
    ["text", "bigint"],
    "bigint",
    (_, [text, seed]: [string, bigint]) => hashtextExtended(text, seed),
  ],
  ["md5", ["text"], "text", (_, [text]: [string]) => bytesToHex(md5(utf8Encode(text)))],
  ...(["integer", "bigint"] as const).map(
    (type): Builtin => ["abs", [type], type, (_, [value]: [bigint]) => inRange(value < 0n ? -value : value, type)],
  ),
  ["substr", ["text", "integer"], "text", substring],
  ["substr", ["text", "integer", "integer"], "text", substring],
  ["substring", ["text", "integer", "integer"], "text", substring],
  ["version", [], "text", () => `PostgreSQL ${RELEASE}, simulated by Lockstep`],
  ["current_database", [], "name", () => "postgres"],
  ["current_user", [], "name", () => "postgres"],
  ["current_schema", [], "name", () => "public"],
];

export function call(run: Execution, name: string, args: readonly TypedExpression[]): TypedExpression {
  if (name === "coalesce" && args.length > 0) return coalesce(castToCommonType("COALESCE", args));
  if ((name === "greatest" || name === "least") && args.length > 0 && !isEngine8()) {
    const alike = castToCommonType(name.toUpperCase(), args);
    const { type } = alike[0] as TypedExpression;
    return {
      type,
      of: (row) =>
        extreme(
          alike.map(({ of }) => of(row)),
          type,
          name === "greatest",
        ),
    };
  }
  const fits = ([called, takes]: Builtin): boolean =>
    called === name &&
    takes.length === args.length &&
    args.every(({ type }, i) => isImplicit(type, takes[i] as SqlType));
  // A quoted constant has no type yet, so a call to an overloaded function can be ambiguous.
  const isAmbiguous = ["timezone", "extract", "abs", "substring"].includes(name) && args.at(-1)?.type === "unknown";
  const [, takes, gives, body] =
    BUILTINS.find(fits) ??
    (isEngine8() || isAmbiguous ? undefined : NEW_BUILTINS.find(fits)) ??
    failUnknownFunction(name, args);
  const operands = args.map((arg, i) => cast(arg, takes[i] as SqlType));
  return strictExpression(gives, operands, (...values) =>
    run.once((hasWaited) => body(run, values as never, hasWaited)),
  );
}

/**
 * Fails a call that matches no function. Every overload of the advisory lock functions is simulated, so a mismatch
 * there is the user's mistake.
 */
function failUnknownFunction(name: string, args: readonly TypedExpression[]): never {
  const signature = `${name}(${args.map(({ type }) => type).join(", ")})`;
  const isReal = isInCatalog("function", name) || isInCatalog("keyword", name);
  if (isReal && !name.includes("advisory") && !isEngine8()) unsupported(`the function ${signature}`);
  return fail("42883", `function ${signature} does not exist`, {
    hint: "No function matches the given name and argument types. You might need to add explicit type casts.",
  });
}

/** Casts all values to their common type. */
export function castToCommonType(what: string, values: readonly TypedExpression[]): TypedExpression[] {
  const known = isEngine8() ? values : values.filter(({ type }) => type !== "unknown");
  const other = isEngine8()
    ? known.at(-1)
    : known.find((value) => commonType([known[0] as TypedExpression, value]) === undefined);
  const type =
    commonType(values) ?? fail("42804", `${what} types ${known[0]?.type} and ${other?.type} cannot be matched`);
  return values.map((value) => cast(value, type));
}

function coalesce(alike: readonly TypedExpression[]): TypedExpression {
  return {
    type: (alike[0] as TypedExpression).type,
    of: (row) => alike.reduce<SqlValue>((found, { of }) => found ?? of(row), null),
  };
}
