/** Derives who leads and which faults are in effect, as the cluster's status and as spans of the account. */
import type { ProcessId } from "../../bus/command.ts";
import type { AnyEvent, TraceEvent } from "../../bus/events.ts";
import { isDown } from "../../bus/sim-process.ts";
import type { PartFold } from "../../systems/contract/fold.ts";
import type { Span, SpanContent } from "../../trace/spans.ts";
import { type Cluster, hasQuorum, isIsolated, isQuorum, leaderOf, linked, newestConf } from "../../trace/quorum.ts";
import type { ClusterStatus, MemberView } from "../../trace/view.ts";
import type { Spans } from "./spans.ts";

/** The span of a process's liveness after each of these events. */
const LIFE: Readonly<Partial<Record<AnyEvent["type"], SpanContent | null>>> = {
  booted: null,
  resumed: null,
  paused: { kind: "paused" },
  crashed: { kind: "down" },
  panicked: { kind: "down" },
};
const CHANGES = new Set([...Object.keys(LIFE), "role-changed", "conf-switched", "recovered", "spawned", "retired"]);

type ClusterView = Cluster & { readonly members: readonly MemberView[] };

type Primacy = Pick<PartFold<unknown>, "decidingServer" | "isReplaced">;

export class Statuses {
  view: ClusterStatus;
  /** Set when a system has changed a server's role by its own means, as in a Redis failover. */
  isStale = false;
  readonly #spans: Spans;
  readonly #clients: readonly ProcessId[];
  readonly #cluster: () => ClusterView;
  readonly #primacy: Primacy;
  #lastDeciding: ProcessId | undefined;

  constructor(
    view: ClusterStatus,
    spans: Spans,
    clients: readonly ProcessId[],
    cluster: () => ClusterView,
    primacy: Primacy,
  ) {
    this.#primacy = primacy;
    this.view = view;
    this.#spans = spans;
    this.#clients = clients;
    this.#cluster = cluster;
  }

  /** The fault that keeps the process from reaching the servers, if any. */
  faultOf(process: ProcessId): Span | undefined {
    return this.#spans.openIn(process, "life") ?? this.#spans.openIn(process, "reach");
  }

  /** Call after the event has updated the members and the links. */
  add(traced: TraceEvent): void {
    const { process, event, at, id } = traced;
    const life =
      event.type === "crashed" && event.site ? { kind: "down" as const, site: event.site } : LIFE[event.type];
    if (process !== null && life !== undefined) this.#spans.set(process, "life", life, at, id);
    if (process !== null && event.type === "retired")
      for (const slot of ["life", "role", "reach", "rank"]) this.#spans.set(process, slot, null, at, id);
    if (event.type === "cut" || event.type === "mended")
      for (const { from, to } of event.links)
        this.#spans.set(from, to, event.type === "cut" ? { kind: "cut", other: to } : null, at, id);
    else if (!this.isStale && !CHANGES.has(event.type) && this.#primacy.decidingServer?.() === this.#lastDeciding)
      return;
    this.isStale = false;
    this.#update(traced);
  }

  #update({ at, id: event }: TraceEvent): void {
    const cluster = this.#cluster();
    const { members, cuts } = cluster;
    const servers = members.map(({ id }) => id);
    const conf = newestConf(members);
    const elected = leaderOf(cluster)?.id;
    for (const member of members) this.#spans.set(member.id, "role", roleOf(member, elected), at, event);
    for (const id of [...servers, ...this.#clients]) {
      const isApart = servers.includes(id) && !isQuorum(conf, (voter) => linked(cuts, id, voter));
      const kind = isCutOff(id, servers, cuts) ? "isolated" : isApart && "partitioned";
      this.#spans.set(id, "reach", kind ? { kind } : null, at, event);
    }
    this.#lastDeciding = this.#primacy.decidingServer?.();
    const replaced = servers.filter((id) => this.#spans.openIn(id, "primary") && this.#primacy.isReplaced?.(id));
    for (const id of servers)
      this.#spans.set(id, "rank", replaced.includes(id) ? { kind: "replaced" } : null, at, event);
    const primaries = members
      .filter(({ id, liveness }) => liveness === "running" && !replaced.includes(id))
      .flatMap(({ id }) => this.#spans.openIn(id, "primary") ?? [])
      .sort((a, b) => b.id - a.id);
    const primary = primaries.find(({ process }) => process === this.#lastDeciding) ?? primaries[0];
    const next = { leader: elected ?? primary?.process ?? null, hasQuorum: hasQuorum(cluster) };
    if (next.leader !== this.view.leader) this.view = { ...next, since: at };
    else if (next.hasQuorum !== this.view.hasQuorum) this.view = { ...this.view, ...next };
  }
}

/** Each of two servers loses its only peer in one cut. If one has also lost other processes, only that one is cut off. */
function isCutOff(id: ProcessId, servers: readonly ProcessId[], cuts: Cluster["cuts"]): boolean {
  if (!isIsolated(id, servers, cuts)) return false;
  if (servers.length !== 2 || !servers.includes(id)) return true;
  const cutsOf = (server: ProcessId): number => [...cuts].filter((key) => key.startsWith(`${server}>`)).length;
  return servers.every((other) => cutsOf(id) >= cutsOf(other));
}

function roleOf({ id, role, term, liveness }: MemberView, leader: ProcessId | undefined): SpanContent | null {
  if (isDown(liveness) || role === "follower" || role === "learner") return null;
  if (role === "leader") return { kind: id === leader ? "leader" : "stale-leader", term };
  // A pre-candidate asks for votes in the next term without incrementing its own.
  return { kind: "candidate", term: role === "pre-candidate" ? term + 1 : term };
}
