/**
 * `etcdctl endpoint health`: probes all endpoints in parallel by authenticating, making a linearizable read and listing
 * alarms. A read that fails with PermissionDenied still counts as healthy.
 */
import type { Micros } from "../../../../../base/units.ts";
import { errorName } from "../../api/errors.ts";
import type { AlarmResponse } from "../../api/messages.ts";
import type { EtcdTicket } from "../../client/channel.ts";
import { durationText } from "../../go/duration.ts";
import { command, type Ctl, errorText, EXIT } from "../ctl.ts";
import type { EndpointHealth } from "../format/printable.ts";
import { askList, type CallResult, clientUrls, logIn, noList, refusalOf } from "./endpoints.ts";

interface Probe {
  readonly endpoint: string;
  readonly ticket: EtcdTicket;
  /** When the read began. `took` is its duration, and is empty until the read ends. */
  readonly since: Micros;
  readonly took: string;
}

interface HealthState {
  readonly pending: readonly Probe[];
  /** Results in order of arrival. */
  readonly list: readonly EndpointHealth[];
}

export const health = command<HealthState>({
  needs: "client",
  debugs: (ctl) => ctl.rules.clientPerEndpoint,
  isPerEndpoint: () => true,
  start,
  refused: (ctl, error) => {
    if (ctl.bool("cluster")) return ctl.rules.clientPerEndpoint ? ctl.fail(EXIT.error, error) : start(ctl);
    const list = ctl.list("endpoints").map((endpoint) => verdict({ endpoint, took: "" }, errorText(error)));
    return exitIfAllAnswered(ctl, { pending: [], list });
  },
  on: (ctl, state, outcome) => {
    if (outcome.type !== "answer" && outcome.type !== "failed") return state;
    if (outcome.method === "Cluster/MemberList")
      return outcome.type === "failed" ? noList(ctl, outcome.error) : askAll(ctl, clientUrls(outcome.body));
    const probe = state.pending.find(({ ticket }) => ticket === outcome.ticket);
    if (probe === undefined) return state;
    const pending = state.pending.filter((one) => one !== probe);
    const next = step(ctl, probe, outcome);
    return "ticket" in next
      ? { ...state, pending: [...pending, next] }
      : exitIfAllAnswered(ctl, { pending, list: [...state.list, next] });
  },
});

function start(ctl: Ctl): HealthState {
  if (!ctl.bool("cluster")) return askAll(ctl, ctl.list("endpoints"));
  askList(ctl);
  return { pending: [], list: [] };
}

function askAll(ctl: Ctl, endpoints: readonly string[]): HealthState {
  const pending = endpoints.map((endpoint) => {
    const ticket = logIn(ctl, endpoint);
    return ticket === null ? read(ctl, endpoint) : { endpoint, ticket, since: 0, took: "" };
  });
  return exitIfAllAnswered(ctl, { pending, list: [] });
}

function read(ctl: Ctl, endpoint: string): Probe {
  const ticket = ctl.call("KV/Range", { key: "health" }, { deadline: ctl.deadline(), endpoint });
  return { endpoint, ticket, since: ctl.client.now, took: "" };
}

function step(ctl: Ctl, probe: Probe, ending: CallResult): Probe | EndpointHealth {
  const { endpoint, since } = probe;
  if (ending.method === "Auth/Authenticate") {
    const refusal = refusalOf(ending);
    return refusal === null ? read(ctl, endpoint) : verdict(probe, errorText(refusal));
  }
  if (ending.method === "Maintenance/Alarm") return verdict(probe, alarmsText(ending));
  const timed = { ...probe, took: durationText(ctl.client.now - since) };
  if (ending.type === "failed" && errorName(ending.error) !== "PermissionDenied")
    return verdict(timed, errorText(ending.error));
  if (!ctl.rules.alarmIsUnhealthy) return verdict(timed, "");
  const deadline = since + ctl.number("command-timeout");
  return { ...timed, ticket: ctl.call("Maintenance/Alarm", { action: "GET" }, { deadline, endpoint }) };
}

function alarmsText(ending: CallResult): string {
  if (ending.type === "failed") return "Unable to fetch the alarm list";
  const { alarms } = ending.body as AlarmResponse;
  return alarms.length === 0 ? "" : `Active Alarm(s): ${alarms.map(({ alarm }) => `${alarm} `).join("")}`;
}

function verdict({ endpoint, took }: Pick<Probe, "endpoint" | "took">, error: string): EndpointHealth {
  return { endpoint, healthy: error === "", took, error };
}

/** Exits once every endpoint has answered. */
function exitIfAllAnswered(ctl: Ctl, state: HealthState): HealthState {
  const { pending, list } = state;
  if (pending.length > 0) return state;
  ctl.show({ type: "health", list });
  return list.every(({ healthy }) => healthy) ? ctl.exit() : ctl.fail(EXIT.error, "unhealthy cluster");
}
