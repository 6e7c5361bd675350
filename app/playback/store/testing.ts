/** Parts of the picture for tests: everything at rest but what is given. */
import {
  type EntryView,
  type EtcdView,
  type KeyChange,
  type KeyView,
  type LabClientView,
  type LabView,
  type LeaseView,
  type MemberView,
  newMember,
  type ProcessId,
} from "../../../engine/index.ts";
import { EMPTY_MIRROR, type Mirror } from "../../shared/view/mirror.ts";

export function memberView(id: string, given: Partial<MemberView> = {}): MemberView {
  return { ...newMember(id as ProcessId), term: 1, ...given };
}

export function labClientView(id: string, given: Partial<LabClientView> = {}): LabClientView {
  return {
    id: id as ProcessId,
    liveness: "running",
    program: "p",
    threads: [],
    state: "waiting",
    variables: [],
    believes: false,
    standing: "waiting",
    token: null,
    identity: null,
    deadline: null,
    held: false,
    error: null,
    notifications: 0,
    ...given,
  };
}

/** Of the fair lock, which nobody holds. */
export function labView(given: Partial<LabView> = {}): LabView {
  return {
    servers: [],
    independent: false,
    primaries: [],
    lab: "etcd-fair",
    variant: "mended",
    startsAt: 0,
    lock: "/lock/",
    clients: [],
    queue: [],
    believed: [],
    held: [],
    goal: "lock",
    overlaps: [],
    resource: null,
    notifications: 0,
    messages: 0,
    withoutHolder: 0,
    outOfTurn: 0,
    ...given,
  };
}

export const byId = <Item extends { readonly id: string }>(...items: Item[]): Map<Item["id"], Item> =>
  new Map(items.map((item) => [item.id, item]));

export function entryView(index: number, given: Partial<EntryView> = {}): EntryView {
  return {
    id: `1/${index}`,
    term: 1,
    index,
    action: "put",
    client: null,
    owner: null,
    lease: null,
    keys: [],
    revision: null,
    stage: "applied",
    isWatched: false,
    ...given,
  };
}

export function keyView(id: string, ...changes: Partial<KeyChange>[]): KeyView {
  const revision = changes[0]?.revision ?? 2;
  const put = {
    type: "put",
    revision,
    createRevision: revision,
    sub: 0,
    at: 0,
    value: "",
    version: 1,
    lease: null,
    client: null,
  } as const;
  return { id, cut: false, changes: changes.map((change) => ({ ...put, ...change })) };
}

export function leaseView(id: string, grantedTo: ProcessId | null, given: Partial<LeaseView> = {}): LeaseView {
  return {
    id,
    grantedTo,
    grantedAt: 0,
    ttl: 10,
    expiresAt: null,
    renewedAt: 0,
    by: "grant",
    renewals: 0,
    keys: [],
    state: "alive",
    endedAt: null,
    ...given,
  };
}

/** Three members, of which n1 leads, with an empty store. */
export function etcdMirror(etcd: Partial<EtcdView> = {}, given: Partial<Mirror> = {}): Mirror {
  const voters = ["n1", "n2", "n3"] as ProcessId[];
  const conf = { voters, votersOutgoing: [], learners: [], learnersNext: [] };
  const none = new Map<never, never>();
  const maps = {
    keys: none,
    leases: none,
    leaseSpans: none,
    watches: none,
    requests: none,
    entries: none,
    legs: none,
    connections: none,
    members: none,
  };
  return {
    ...EMPTY_MIRROR,
    members: byId(...voters.map((id) => memberView(id, { conf, role: id === "n1" ? "leader" : "follower" }))),
    memberIds: voters,
    status: { leader: "n1" as ProcessId, since: 1, hasQuorum: true },
    etcd: { revision: 1, compactRevision: -1, console: null, ...maps, ...etcd },
    ...given,
  };
}
