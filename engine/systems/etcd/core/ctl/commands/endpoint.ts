/**
 * `endpoint status`, `endpoint hashkv` and `defrag`: one call to each endpoint, or to each member of the member list.
 */
import { unreachable } from "../../../../../base/assert.ts";
import type { Micros } from "../../../../../base/units.ts";
import { fromText } from "../../api/bytes.ts";
import type { EtcdError } from "../../api/errors.ts";
import type { HashKVResponse, StatusResponse } from "../../api/messages.ts";
import type { EtcdTicket } from "../../client/channel.ts";
import { command, type CtlCommand, type Ctl, errorText, EXIT } from "../ctl.ts";
import { durationText } from "../../go/duration.ts";
import { askList, clientUrls, logIn, noList, refusalOf } from "./endpoints.ts";
import * as files from "./files.ts";

interface QueryState {
  /** The pending MemberList call; null once the endpoints are known. */
  readonly listing: EtcdTicket | null;
  readonly endpoints: readonly string[];
  /** The pending call to the current endpoint. */
  readonly ticket: EtcdTicket | null;
  /** When that call was sent. */
  readonly since: Micros;
  readonly asked: number;
  readonly answers: readonly { readonly endpoint: string; readonly body: object }[];
  /** The most recent error. */
  readonly error: EtcdError | null;
}

type EndpointQuery = "status" | "hash" | "defrag";

/** Calls the endpoints in turn. Failures are printed at once, results at the end. */
function perEndpointCommand(what: EndpointQuery): CtlCommand {
  return command<QueryState>({
    needs: "client",
    isPerEndpoint: (ctl) => ctl.rules.clientPerEndpoint,
    refused: (ctl, error) =>
      ctl.fail(ctl.rules.clientPerEndpoint && ctl.bool("cluster") ? EXIT.error : EXIT.badConnection, error),
    start: (ctl) => {
      const state: QueryState = {
        listing: null,
        endpoints: [],
        ticket: null,
        since: 0,
        asked: 0,
        answers: [],
        error: null,
      };
      if (what === "defrag" && ctl.text("data-dir") !== "") return files.defrag.start(ctl) as never;
      if (!ctl.bool("cluster")) return next(ctl, what, { ...state, endpoints: ctl.list("endpoints") });
      return { ...state, listing: askList(ctl) };
    },
    on: (ctl, state, outcome) => {
      if (outcome.type !== "answer" && outcome.type !== "failed") return state;
      if (outcome.ticket === state.listing) {
        if (outcome.type === "failed") return noList(ctl, outcome.error);
        return next(ctl, what, { ...state, listing: null, endpoints: clientUrls(outcome.body) });
      }
      if (outcome.ticket !== state.ticket) return state;
      const endpoint = state.endpoints[state.asked] as string;
      if (outcome.method === "Auth/Authenticate") {
        const refusal = refusalOf(outcome);
        return refusal === null ? ask(ctl, what, state, endpoint) : ctl.fail(EXIT.badConnection, refusal);
      }
      const took = ctl.rules.defragTimed ? `. took ${durationText(ctl.client.now - state.since)}` : "";
      if (outcome.type === "answer") {
        if (what === "defrag") ctl.print(fromText(`Finished defragmenting etcd member[${endpoint}]${took}\n`));
        const answers = [...state.answers, { endpoint, body: outcome.body }];
        return next(ctl, what, { ...state, answers, asked: state.asked + 1 });
      }
      ctl.printError(fromText(failure(what, endpoint, outcome.error, took)));
      return next(ctl, what, { ...state, error: outcome.error, asked: state.asked + 1 });
    },
  });
}

function failure(what: EndpointQuery, endpoint: string, error: EtcdError, took: string): string {
  const message = errorText(error);
  switch (what) {
    case "status":
      return `Failed to get the status of endpoint ${endpoint} (${message})\n`;
    case "hash":
      return `Failed to get the hash of endpoint ${endpoint} (${message})\n`;
    case "defrag":
      return `Failed to defragment etcd member[${endpoint}]${took === "" ? "" : `${took}.`} (${message})\n`;
    default:
      return unreachable(what);
  }
}

function next(ctl: Ctl, what: EndpointQuery, state: QueryState): QueryState {
  const endpoint = state.endpoints[state.asked];
  if (endpoint === undefined) return printResultsAndExit(ctl, what, state);
  const ticket = ctl.rules.clientPerEndpoint ? logIn(ctl, endpoint) : null;
  return ticket === null ? ask(ctl, what, state, endpoint) : { ...state, ticket };
}

function ask(ctl: Ctl, what: EndpointQuery, before: QueryState, endpoint: string): QueryState {
  const state = { ...before, since: ctl.client.now };
  const limits = { deadline: ctl.deadline(), endpoint };
  switch (what) {
    case "status":
      return { ...state, ticket: ctl.call("Maintenance/Status", {}, limits) };
    case "hash":
      return { ...state, ticket: ctl.call("Maintenance/HashKV", { revision: ctl.number("rev") }, limits) };
    case "defrag":
      return { ...state, ticket: ctl.call("Maintenance/Defragment", {}, limits) };
    default:
      return unreachable(what);
  }
}

function printResultsAndExit(ctl: Ctl, what: EndpointQuery, { answers, error }: QueryState): never {
  if (what === "status")
    ctl.show({
      type: "status",
      list: answers.map(({ endpoint, body }) => ({ endpoint, response: body as StatusResponse })),
    });
  if (what === "hash") {
    ctl.show({
      type: "hash",
      list: answers.map(({ endpoint, body }) => ({ endpoint, response: body as HashKVResponse })),
    });
    if (error !== null) ctl.fail(EXIT.error, error);
  }
  return ctl.exit(error === null ? EXIT.success : EXIT.error);
}

export const status = perEndpointCommand("status");
export const hashkv = perEndpointCommand("hash");
export const defrag = perEndpointCommand("defrag");
