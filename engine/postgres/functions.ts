/** The functions: advisory locks, clocks, and what an administrator finds and ends a holder with. */
import { SECOND } from "../base/units.ts";
import { fail } from "./errors.ts";
import type { Execution, Wanted } from "./execution.ts";
import { hashtext } from "./hashtext.ts";
import { advisoryTag, blockersOf, release, waitOf } from "./locks.ts";
import type { LockMode } from "./modes.ts";
import { cast, commonType, isImplicit, strict, type Typed } from "./operators.ts";
import type { Session } from "./state.ts";
import { setSetting, shownSetting } from "./utility.ts";
import { INSTANT, type Type, type Value } from "./values.ts";

type Body = (run: Execution, args: never, hasWaited: boolean) => Value;
type Builtin = readonly [name: string, takes: readonly Type[], gives: Type, body: Body];

const VOID = "";
const SLEEP_SECONDS_MAX = 1e9;
const KEYS: readonly (readonly Type[])[] = [["bigint"], ["integer", "integer"]];

function advisory(takes: readonly Type[], mode: LockMode, suffix: string): Builtin[] {
  const locks = (["session", "transaction"] as const).flatMap((scope): Builtin[] => {
    const name = `advisory_${scope === "session" ? "" : "xact_"}lock${suffix}`;
    const wanted = (key: bigint[]): Wanted => ({ kind: "advisory", tag: advisoryTag(key), mode, scope });
    return [
      [
        `pg_${name}`,
        takes,
        "void",
        (run, key, hasWaited) => (hasWaited || run.tryLock(wanted(key)) ? VOID : run.queueFor(wanted(key))),
      ],
      [`pg_try_${name}`, takes, "boolean", (run, key) => run.tryLock(wanted(key))],
    ];
  });
  return [
    ...locks,
    [`pg_advisory_unlock${suffix}`, takes, "boolean", (run, key) => unlock(run, advisoryTag(key), mode)],
  ];
}

/** One of the times that it was taken: this client's, if the session has had several. */
function unlock(run: Execution, tag: string, mode: LockMode): boolean {
  const { pid, settings } = run.session;
  const own = run.db.locks.held.filter(
    (lock) => lock.pid === pid && lock.tag === tag && lock.mode === mode && lock.scope === "session",
  );
  const one = own.findLast(({ by }) => by === settings.application_name) ?? own.at(-1);
  if (one === undefined) run.say("WARNING", "01000", `you don't own a lock of type ${mode}Lock`);
  else release(run.db.locks, pid, (lock) => lock === one);
  return one !== undefined;
}

function unlockAll({ db, session }: Execution): Value {
  release(db.locks, session.pid, ({ scope }) => scope === "session");
  return VOID;
}

function signalling(signal: Session["signal"]): Body {
  return (run, [pid]: [bigint]) => {
    const session = run.db.sessions.find((one) => one.pid === Number(pid));
    if (session === undefined) run.say("WARNING", "01000", `PID ${pid} is not a PostgreSQL backend process`);
    else if (session.signal !== "terminate") session.signal = signal;
    // Its own signal reaches it before it can answer.
    if (session === run.session) run.suspend({ on: "sleep", until: run.now.mono });
    return session !== undefined;
  };
}

function sleep(run: Execution, [seconds]: [string], hasWaited: boolean): Value {
  const span = Math.round(Math.min(Number(seconds), SLEEP_SECONDS_MAX) * SECOND);
  return hasWaited || span <= 0 ? VOID : run.suspend({ on: "sleep", until: run.now.mono + span });
}

function blockingPids({ db }: Execution, [pid]: [bigint]): Value {
  const waiter = waitOf(db.locks, Number(pid));
  return `{${[...new Set(waiter && blockersOf(db.locks, waiter).map((lock) => lock.pid))].join(",")}}`;
}

function setConfig(run: Execution, [name, value, isLocal]: [string, string, boolean]): Value {
  setSetting(run, name, value, isLocal);
  return shownSetting(run, name);
}

const BUILTINS: readonly Builtin[] = [
  ...KEYS.flatMap((takes) => [...advisory(takes, "Exclusive", ""), ...advisory(takes, "Share", "_shared")]),
  ["pg_advisory_unlock_all", [], "void", unlockAll],
  ["hashtext", ["text"], "integer", (_, [text]: [string]) => BigInt(hashtext(text))],
  ...["now", "current_timestamp", "transaction_timestamp"].map(
    (name): Builtin => [name, [], INSTANT, (run) => BigInt(run.transaction.beganAtWall)],
  ),
  ["statement_timestamp", [], INSTANT, (run) => BigInt(run.query.cameAtWall)],
  ["clock_timestamp", [], INSTANT, (run) => BigInt(run.now.wall)],
  ["pg_sleep", ["numeric"], "void", sleep],
  ["pg_backend_pid", [], "integer", (run) => BigInt(run.session.pid)],
  ["pg_blocking_pids", ["integer"], "integer[]", blockingPids],
  ["pg_cancel_backend", ["integer"], "boolean", signalling("cancel")],
  ["pg_terminate_backend", ["integer"], "boolean", signalling("terminate")],
  ["pg_is_in_recovery", [], "boolean", (run) => run.db.isStandby],
  ["current_setting", ["text"], "text", (run, [name]: [string]) => shownSetting(run, name)],
  ["set_config", ["text", "text", "boolean"], "text", setConfig],
];

export function call(run: Execution, name: string, args: readonly Typed[]): Typed {
  if (name === "coalesce" && args.length > 0) return coalesce(args);
  const fits = ([called, takes]: Builtin): boolean =>
    called === name && takes.length === args.length && args.every(({ type }, i) => isImplicit(type, takes[i] as Type));
  const [, takes, gives, body] =
    BUILTINS.find(fits) ??
    fail("42883", `function ${name}(${args.map(({ type }) => type).join(", ")}) does not exist`, {
      hint: "No function matches the given name and argument types. You might need to add explicit type casts.",
    });
  const operands = args.map((arg, i) => cast(arg, takes[i] as Type));
  return strict(gives, operands, (...values) => run.once((hasWaited) => body(run, values as never, hasWaited)));
}

function coalesce(args: readonly Typed[]): Typed {
  const type =
    commonType(args) ?? fail("42804", `COALESCE types ${args[0]?.type} and ${args.at(-1)?.type} cannot be matched`);
  const alike = args.map((arg) => cast(arg, type));
  return { type, of: (row) => alike.reduce<Value>((found, { of }) => found ?? of(row), null) };
}
