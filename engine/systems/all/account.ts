/** Assembles the account from a run's view, in the page for a live run and in the engine for everything else. */
import { byLengthThenCodeUnits } from "../../base/compare.ts";
import { clientName } from "../../trace/names.ts";
import type { ProcessId } from "../../bus/command.ts";
import { etcdAccount, etcdClientName } from "../etcd/account.ts";
import type { Account } from "../../trace/account.ts";
import { costIn, NO_COST } from "../../trace/cost.ts";
import { applyPart, type PartsShown } from "../../trace/part.ts";
import { givenName, type NameForm, NO_TOPOLOGY } from "../../trace/topology.ts";
import type { Delta, SimulationView } from "../../trace/view.ts";

type Source = Pick<SimulationView, "members" | "clients" | "spans" | "cost" | "scenes" | "topology" | keyof PartsShown>;

/**
 * The name that the page shows for a process. A member has the name that its user gave it, numbered clients have
 * letters, and the others have their ids.
 */
export function nameOf(
  { etcd, lab, topology }: Pick<Source, "etcd"> & Partial<Source>,
  id: ProcessId,
  form: NameForm = "full",
): string {
  const given = givenName(topology, id);
  if (given !== undefined) return given[form];
  if (id === lab?.resource?.id) return lab.resource.counter ? "counter" : "file";
  const name = etcd === null ? id : etcdClientName(etcd, id);
  return name === id && /^c\d+$/.test(id) ? clientName(id) : name;
}

export function accountOf(view: Source): Account {
  const { members, clients, spans, scenes, lab, etcd, topology } = view;
  const store = lab === null && etcd !== null ? etcdAccount(etcd) : null;
  return {
    subject: lab?.goal ?? (etcd === null ? "register" : "store"),
    servers: [...members.keys()].sort(byLengthThenCodeUnits),
    clients: [...clients.keys()].sort(byLengthThenCodeUnits).map((id) => ({ id, name: nameOf(view, id) })),
    ...(topology.sites.length > 0 && { topology }),
    spans: [...spans.values(), ...(store?.spans ?? [])],
    holds: lab?.held ?? store?.holds ?? [],
    ...(lab?.isHolderUnknown && { isHolderUnknown: true }),
    ...(lab?.lab === "zookeeper" && { isEnsemble: true }),
    ...(lab?.lab === "redis-timestamp" && { hasDeadlines: true }),
    ...(view.redis && { hasExpiringKeys: true }),
    overlaps: lab?.overlaps ?? [],
    writes: lab?.resource?.writes ?? [],
    ...(lab?.resource?.counter && { reads: lab.resource.counter.reads }),
    requests: [...clients.values()].flatMap(({ requests }) => requests).sort((a, b) => a.askedAt - b.askedAt),
    cost: costIn(view.cost),
    events: scenes,
  };
}

/** The account in a fold's keyframe, with the parts of the view that it was made from. */
export function accountIn({
  members = [],
  clients = [],
  spans,
  cost,
  scenes = [],
  topology = NO_TOPOLOGY,
  parts = {},
}: Delta): PartsShown & { account: Account } {
  const byId = <Item extends { readonly id: unknown }>(items: readonly Item[]): Map<Item["id"], Item> =>
    new Map(items.map((item) => [item.id, item]));
  const shown = {
    lab: parts.lab === undefined ? null : applyPart(null, parts.lab, true),
    etcd: parts.etcd === undefined ? null : applyPart(null, parts.etcd, true),
  } as PartsShown;
  const lists = { members: byId(members), clients: byId(clients), spans: byId(spans?.changed ?? []), scenes };
  return {
    ...shown,
    account: accountOf({ ...shown, ...lists, topology, cost: cost ? applyPart(NO_COST, cost, true) : NO_COST }),
  };
}
