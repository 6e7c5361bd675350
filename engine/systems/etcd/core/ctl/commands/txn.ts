/**
 * `etcdctl txn`: reads the compares, the success requests and the failure requests. An empty line ends each section.
 */
import type { Bytes } from "../../api/bytes.ts";
import type { TxnRequest, TxnResponse } from "../../api/messages.ts";
import { type EtcdTicket } from "../../client/channel.ts";
import { command, type Ctl, EXIT } from "../ctl.ts";
import { parseCompare, parseRequest } from "./txn-input.ts";

const PROMPTS = ["compares:", "success requests (get, put, del):", "failure requests (get, put, del):"] as const;

interface State extends TxnRequest {
  /** The index of the section being read; 3 once the transaction has been sent. */
  readonly part: number;
  readonly ticket: EtcdTicket | null;
  /** A line produced no request, and the real tool then blocks forever. */
  readonly stuck: boolean;
}

export const txn = command<State>({
  needs: "client",
  isReading: (state) => state === null || state.ticket === null,
  check: (ctl) => {
    if (ctl.words.length > 0) ctl.fail(EXIT.badArgs, "txn command does not accept argument");
  },
  start: (ctl) => {
    prompt(ctl, 0);
    return read(ctl, { part: 0, compare: [], success: [], failure: [], ticket: null, stuck: false });
  },
  on: (ctl, state, outcome) => {
    if (outcome.type === "input") return read(ctl, state);
    if (outcome.type === "failed" && outcome.ticket === state.ticket) return ctl.fail(EXIT.error, outcome.error);
    if (outcome.type !== "answer" || outcome.ticket !== state.ticket) return state;
    ctl.show({ type: "txn", response: outcome.body as TxnResponse });
    return ctl.exit();
  },
});

function prompt(ctl: Ctl, part: number): void {
  if (ctl.bool("interactive")) ctl.print(`${PROMPTS[part] as string}\n`);
}

function read(ctl: Ctl, from: State): State {
  let state = from;
  while (state.part < 3 && !state.stuck && !ctl.isAsleep) {
    const line = ctl.commandLine({ is: "txn", part: state.part });
    if (line === null) return ctl.stdin.ended ? failAtEof(ctl) : state;
    state = consumeLine(
      ctl,
      state,
      line.replaceAll("\r", "").replace(/^[\t\n\v\f\r ]+|(?<![\t\n\v\f\r ])[\t\n\v\f\r ]+$/g, ""),
    );
  }
  return state;
}

function failAtEof(ctl: Ctl): never {
  ctl.hint({ rule: "txn-unended", figures: {} });
  return ctl.fail(EXIT.invalidInput, "EOF");
}

function consumeLine(ctl: Ctl, state: State, line: Bytes): State {
  if (line !== "") {
    if (state.part === 0) return { ...state, compare: [...state.compare, parseCompare(ctl, line)] };
    const request = parseRequest(ctl, line);
    if (request === null) return stuck(ctl, state);
    return state.part === 1
      ? { ...state, success: [...state.success, request] }
      : { ...state, failure: [...state.failure, request] };
  }
  const part = state.part + 1;
  if (part < 3) {
    prompt(ctl, part);
    return { ...state, part };
  }
  const { compare, success, failure } = state;
  return { ...state, part, ticket: ctl.call("KV/Txn", { compare, success, failure }, { deadline: null }) };
}

/** Without a connection no other goroutine exists, so the Go runtime reports a deadlock. */
function stuck(ctl: Ctl, state: State): State {
  if (ctl.rules.connectsLazily && ctl.user === null) ctl.panic("all goroutines are asleep - deadlock!", "fatal error");
  return { ...state, stuck: true };
}
