/** Parts of the picture for tests: everything at rest but what is given. */
import { type LabClientView, type LabView, type MemberView, newMember, type ProcessId } from "../../../engine/index.ts";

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
