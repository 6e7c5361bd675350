/** The run that a postmortem is about. All its times are on the story's clock. */
import type { Micros } from "../../base/units.ts";
import type { Command, ProcessId } from "../../bus/command.ts";
import type { RecordedStory } from "../../run/cases/case.ts";
import type { RunSpec } from "../../run/config.ts";
import type { RecordedAccount } from "../../run/record-account.ts";
import { timingOf } from "../../systems/contract/config.ts";
import { type Account, onClock } from "../../trace/account.ts";
import type { EndedWrite } from "../../trace/cost.ts";
import { isCounted } from "../../trace/incident.ts";
import { memberNames } from "../../trace/short-names.ts";

/** A replay holds a subject, so this file imports nothing of the replay's. */
type TimeSpan = Readonly<Record<"from" | "to", Micros>>;

export interface Subject extends RecordedAccount, TimeSpan {
  readonly spec: RunSpec;
  readonly commands: readonly { readonly at: Micros; readonly command: Command }[];
}

/** Another run, on the subject's clock. */
export interface ComparedSubject extends Subject {
  readonly name: readonly [english: string, chinese: string];
}

/** A run may have many thousands of these, and none is a fault by itself. */
export const REQUESTS: ReadonlySet<Command["type"]> = new Set(["write", "read", "console", "outside"]);

/**
 * @param recorded already on the story's clock, as in a replay
 * @param origin the simulation time at which that clock shows 0
 */
export function subjectOf(run: RecordedStory, recorded: RecordedAccount, origin: Micros, span: TimeSpan): Subject {
  const { account, broken } = recorded;
  const writes = [...account.cost.writes, ...registerWrites(account)].filter((write) =>
    isCounted(write, account.cost.stalls),
  );
  return {
    spec: run.spec,
    commands: run.commands.flatMap(({ at, command }) =>
      REQUESTS.has(command.type) ? [] : { at: at - origin, command },
    ),
    account: { ...account, cost: { ...account.cost, writes } },
    broken,
    from: span.from,
    to: span.to,
  };
}

/** Like `subjectOf`, for an account that is on the run's own clock. */
export function subjectSince(
  run: RecordedStory,
  { account, broken }: RecordedAccount,
  origin: Micros,
  span: TimeSpan,
): Subject {
  const shifted = { account: onClock(account, origin, -origin), broken: broken && { at: broken.at - origin } };
  return subjectOf(run, shifted, origin, span);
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
