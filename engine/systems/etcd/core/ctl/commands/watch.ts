/**
 * `etcdctl watch`: prints events as they arrive, and can run a program for each. With `-i` it reads any number of watch
 * requests from standard input.
 */
import { type Bytes, FROM_KEY, fromText, prefixEnd, toText } from "../../api/bytes.ts";
import type { EtcdError } from "../../api/errors.ts";
import { type Event, type ResponseHeader, WatchResponse } from "../../api/messages.ts";
import { create } from "../../api/proto.ts";
import { quote, quoteBytes } from "../../go/quote.ts";
import { runOlderProgram } from "../../shell/older-programs.ts";
import { localFlags } from "../cobra/command.ts";
import { parseFlags } from "../cobra/flags.ts";
import { command, type Ctl, EXIT } from "../ctl.ts";
import * as keys from "../tree/keys.ts";
import { argify } from "./txn-input.ts";

const BAD_NUMBER = "bad number of arguments";
const NO_PROGRAM = `${BAD_NUMBER} (found separator --, but no commands)`;
const CONFLICT = `${BAD_NUMBER} (found conflicting environment key)`;

interface WatchArgs {
  readonly words: readonly string[];
  readonly prefix: boolean;
  readonly revision: number;
  readonly prevKv: boolean;
  readonly progressNotify: boolean;
  /** The program to run for each event; empty for none. */
  readonly program: readonly string[];
}

/** An active watch: its client-side ID, and the program to run for its events. */
interface ActiveWatch {
  readonly watch: number;
  readonly program: readonly string[];
}

interface ProgramRun {
  readonly program: readonly string[];
  readonly env: Readonly<Record<string, string>>;
}

interface State {
  /** The first is running. */
  readonly programs?: readonly ProgramRun[];
  readonly watches: readonly ActiveWatch[];
  readonly isCreated?: true;
}

export const watch = command<State>({
  needs: "client",
  check: (ctl) => {
    const { ETCDCTL_WATCH_KEY: key = "", ETCDCTL_WATCH_RANGE_END: end = "" } = ctl.env;
    if (key === "" && end !== "")
      ctl.fail(EXIT.badArgs, `ETCDCTL_WATCH_KEY is empty but got ETCDCTL_WATCH_RANGE_END=${quote(end)}`);
    if (!ctl.bool("interactive")) parseCommandLine(ctl);
  },
  start: (ctl) => {
    if (ctl.bool("interactive")) return readLines(ctl, { watches: [] });
    const asked = parseCommandLine(ctl);
    const watching = begin(ctl, asked);
    return typeof watching === "string" ? ctl.fail(EXIT.badArgs, watching) : { watches: [watching] };
  },
  isBlocking: (ctl, { isCreated = false, watches }) =>
    ctl.bool("interactive") ? ctl.stdin.hasCommandsNext && (isCreated || watches.length === 0) : isCreated,
  on: (ctl, state, outcome) => {
    if (outcome.type === "watch-created") return { ...state, isCreated: true };
    const { programs = [] } = state;
    if (outcome.type === "program-exit") {
      if (outcome.code !== 0) failProgram(ctl, programs[0]?.program ?? [], `exit status ${outcome.code}`);
      return { ...state, programs: runPrograms(ctl, programs.slice(1)) };
    }
    if (outcome.type === "input") return ctl.bool("interactive") ? readLines(ctl, state) : state;
    if (outcome.type !== "watch-events" && outcome.type !== "watch-closed") return state;
    const watching = state.watches.find((one) => one.watch === outcome.watch);
    if (watching === undefined) return state;
    if (outcome.type === "watch-events") {
      const runs = printEvents(ctl, watching, outcome.header, outcome.events);
      return { ...state, programs: programs.length > 0 ? [...programs, ...runs] : runPrograms(ctl, runs) };
    }
    onCanceled(ctl, outcome);
    if (!ctl.bool("interactive")) ctl.fail(EXIT.interrupted, "watch is canceled by the server");
    return { ...state, watches: state.watches.filter((one) => one !== watching) };
  },
});

/** Parses the command line. Words after `--` are a program; the key and range end may come from the environment. */
function parseCommandLine(ctl: Ctl): WatchArgs {
  const { raw } = ctl;
  const at = raw.indexOf("watch");
  const after = at < 0 ? raw : raw.slice(at + 1);
  const separator = after.indexOf("--");
  const key = ctl.env["ETCDCTL_WATCH_KEY"] ?? "";
  if (separator >= 0 && separator === after.length - 1) return ctl.fail(EXIT.badArgs, NO_PROGRAM);
  if (separator < 0 && after.length < 1 && key === "") return ctl.fail(EXIT.badArgs, BAD_NUMBER);
  const program = separator < 0 ? [] : after.slice(separator + 1);
  const own = ctl.words.slice(0, ctl.words.length - program.length);
  if (key !== "" && own.length > 0) return ctl.fail(EXIT.badArgs, CONFLICT);
  const end = ctl.env["ETCDCTL_WATCH_RANGE_END"] ?? "";
  const words = key === "" ? own : end === "" ? [key] : [key, end];
  if (words.length < 1) return ctl.fail(EXIT.badArgs, BAD_NUMBER);
  return {
    words,
    prefix: ctl.bool("prefix"),
    revision: ctl.number("rev"),
    prevKv: ctl.bool("prev-kv"),
    progressNotify: ctl.bool("progress-notify"),
    program,
  };
}

/** Starts a watch, or returns an error message. */
function begin(
  ctl: Ctl,
  { words, prefix, revision, prevKv, progressNotify, program }: WatchArgs,
): ActiveWatch | string {
  if (words.length < 1) return BAD_NUMBER;
  if (words.length === 2 && prefix) return "`range_end` and `--prefix` are mutually exclusive";
  let key: Bytes = fromText(words[0] as string);
  let rangeEnd: Bytes = words.length === 2 ? fromText(words[1] as string) : "";
  if (prefix) {
    rangeEnd = key === "" ? FROM_KEY : prefixEnd(key);
    if (key === "") key = "\0";
  }
  const options = { rangeEnd, startRevision: revision, prevKv, progressNotify, createdNotify: true };
  return { watch: ctl.client.watch(key, options), program };
}

function readLines(ctl: Ctl, from: State): State {
  let state = from;
  for (;;) {
    const line = ctl.commandLine({ is: "watch" });
    if (line === null) break;
    state = onLine(ctl, state, line);
  }
  return ctl.stdin.ended
    ? ctl.fail(EXIT.invalidInput, `${ctl.rules.ownModule ? "error" : "Error"} reading watch request line: EOF`)
    : state;
}

function onLine(ctl: Ctl, state: State, line: Bytes): State {
  const words = argify(ctl, line).map(toText);
  const no = (text: Bytes): State => {
    ctl.printError(`Invalid command${text}\n`);
    return state;
  };
  if (words.length === 0) return no(`: ${line} (watch and progress supported)`);
  if (words[0] === "progress") {
    ctl.client.requestProgress();
    return state;
  }
  if (words[0] !== "watch") return no(` ${line} (only support watch)`);
  const key = ctl.env["ETCDCTL_WATCH_KEY"] ?? "";
  if (words.length < 2 && key === "") return no(` ${line} (command type or key is not provided)`);
  const watching = begin(ctl, parseInteractiveLine(ctl, words.slice(1)));
  if (typeof watching === "string") return no(` ${line} (${watching})`);
  return { ...state, watches: [...state.watches, watching] };
}

/** Parses an interactive line. It has its own flags, and those of the command line are ignored. */
function parseInteractiveLine(ctl: Ctl, line: readonly string[]): WatchArgs {
  const separator = line.indexOf("--");
  if (separator >= 0 && separator === line.length - 1) return ctl.fail(EXIT.badArgs, NO_PROGRAM);
  const parsed = parseFlags(localFlags([keys.watch(ctl.rules)]), line);
  if (!parsed.ok) return ctl.fail(EXIT.badArgs, parsed.error);
  if (parsed.values["help"] === true) return ctl.fail(EXIT.badArgs, "pflag: help requested");
  const program = separator < 0 ? [] : line.slice(separator + 1);
  const own = parsed.words.slice(0, parsed.words.length - program.length);
  if (separator < 0 && own.length === 0) return ctl.fail(EXIT.badArgs, BAD_NUMBER);
  const { prefix, rev, "prev-kv": prevKv } = parsed.values;
  return {
    words: own,
    prefix: prefix === true,
    revision: Number(rev),
    prevKv: prevKv === true,
    progressNotify: parsed.values["progress-notify"] === true,
    program,
  };
}

/** @returns the runs of the watch's program, one for each event */
function printEvents(
  ctl: Ctl,
  { program }: ActiveWatch,
  header: ResponseHeader | null,
  events: readonly Event[],
): ProgramRun[] {
  if (events.length === 0) ctl.print(`progress notify: ${header?.revision ?? 0}\n`);
  ctl.show({ type: "watch", response: create(WatchResponse, { header, events }) });
  return (program.length === 0 ? [] : events).map(({ type, kv }) => ({
    program,
    env: {
      ETCD_WATCH_REVISION: String(header?.revision ?? 0),
      ETCD_WATCH_EVENT_TYPE: quote(type),
      ETCD_WATCH_KEY: quoteBytes(kv?.key ?? ""),
      ETCD_WATCH_VALUE: quoteBytes(kv?.value ?? ""),
    },
  }));
}

/** Runs programs in order until one takes time. @returns that one and those after it */
function runPrograms(ctl: Ctl, runs: readonly ProgramRun[]): readonly ProgramRun[] {
  for (const [i, { program, env }] of runs.entries()) {
    if (ctl.spawn(program, { ...ctl.env, ...env })) return runs.slice(i);
    const ran = runOlderProgram(program, () => ({ ...ctl.env, ...env }));
    ctl.print(ran.stdout);
    if (ran.error !== null) failProgram(ctl, program, ran.error);
  }
  return [];
}

function failProgram(ctl: Ctl, program: readonly string[], error: string): never {
  ctl.printError(fromText(`command [${program.map(quote).join(" ")}] error (${error})\n`));
  return ctl.exit(EXIT.error);
}

interface Closed {
  readonly error: EtcdError | null;
  readonly compactRevision: number;
  readonly header?: ResponseHeader | null;
}

function onCanceled(ctl: Ctl, { error, compactRevision, header = null }: Closed): void {
  ctl.printError(fromText(`watch was canceled (${error?.message ?? "context canceled"})\n`));
  // For any end other than compaction, the client library synthesizes a response without a header.
  const own = compactRevision === 0;
  ctl.show({
    type: "watch",
    response: create(WatchResponse, { header: own ? null : header, compactRevision, canceled: true }),
  });
}
