/** The run that a postmortem is about. All its times are on the story's clock. */
import type { Micros } from "../../base/units.ts";
import type { Command, ProcessId } from "../../bus/command.ts";
import type { RunSpec } from "../../run/config.ts";
import type { RecordedAccount } from "../../run/record-account.ts";
import { timingOf } from "../../systems/contract/config.ts";
import type { Account } from "../../trace/account.ts";
import type { EndedWrite } from "../../trace/cost.ts";
import { isCounted } from "../../trace/incident.ts";
import { memberNames } from "../../trace/short-names.ts";

/** A replay holds a subject, so this file imports nothing of the replay's. */
type Span = Readonly<Record<"from" | "to", Micros>>;

export interface Subject extends RecordedAccount, Span {
  readonly spec: RunSpec;
  /** What the catalogue says about them, so that a story's stage need not load it. `name` has their release. */
  readonly servers: { readonly name: string; readonly hasRaft: boolean };
  readonly commands: readonly { readonly at: Micros; readonly command: Command }[];
}

/** Another run, on the subject's clock. */
export interface ComparedSubject extends Subject {
  readonly name: readonly [english: string, chinese: string];
}

/** The account with only the writes that say something about the servers. */
export function withCountedWrites(account: Account): Account {
  const writes = [...account.cost.writes, ...registerWrites(account)].filter((write) =>
    isCounted(write, account.cost.stalls),
  );
  return { ...account, cost: { ...account.cost, writes } };
}

/** The Raft page's writes, in the form that etcd's have. */
function registerWrites({ requests }: Account): EndedWrite[] {
  return requests
    .flatMap(({ does, request: id, client, member, askedAt, answeredAt: at, outcome, fate }): EndedWrite | [] => {
      if (does === "read" || at === null) return [];
      const failure = fate === "committed" ? "failed-but-applied" : "failed";
      return { id, client, member, askedAt, at, fate: outcome === "done" ? "succeeded" : failure };
    })
    .sort((a, b) => a.at - b.at);
}

/** Makes an author's labels the names of the servers and clients, so that lanes and sentences use them. */
export function withLabels(subject: Subject, labels: Readonly<Record<string, string>> = {}): Subject {
  const { account } = subject;
  const named = (parts: readonly { readonly id: ProcessId; readonly name: string }[]) =>
    memberNames(parts.flatMap(({ id, name }) => (Object.hasOwn(labels, name) ? [[id, labels[name] ?? name]] : [])));
  const names = {
    ...account.topology?.names,
    ...named(account.servers.map((id) => ({ id, name: id }))),
    ...named(account.clients),
  };
  return { ...subject, account: { ...account, topology: { sites: account.topology?.sites ?? [], names } } };
}

export function electionTimeoutOf({ spec }: Subject): Micros {
  const { tick, electionTicks } = timingOf(spec.config);
  return tick * electionTicks;
}
