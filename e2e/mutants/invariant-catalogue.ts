/** For each invariant, a mutant that it catches by itself on every system whose reports count that invariant. */
import { present } from "../../engine/base/assert.ts";
import type { InvariantName } from "../../engine/invariants/violation.ts";
import { MUTANTS } from "./catalogue.ts";
import type { InvariantRequest, RaftSystem } from "./invariant-trial.ts";
import type { SourceMutation } from "./mutation.ts";

export interface InvariantMutant extends SourceMutation {
  readonly meant: InvariantName;
  readonly request: InvariantRequest;
}

const known = (start: string): SourceMutation =>
  present(
    MUTANTS.find(({ name }) => name.startsWith(start)),
    `the mutant "${start}"`,
  );

const REUSES_INDEXES: SourceMutation = {
  name: "a leader drops its uncommitted entries when it gets a proposal",
  file: "raft/proposals.ts",
  find: "  const dropped = appendOwn(peer, replaceInvalid",
  replace:
    "  if (peer.log.commit < peer.log.lastIndex) peer.log.truncate(peer.log.commit + 1);\n  const dropped = appendOwn(peer, replaceInvalid",
};

/** A mutant without `systems` is tried on all systems that no other mutant of the invariant lists. */
const BY_INVARIANT: Readonly<
  Record<InvariantName, readonly (SourceMutation & { readonly systems?: readonly RaftSystem[] })[]>
> = {
  "election-safety": [known("stands for election without raising the term")],
  "leader-append-only": [REUSES_INDEXES],
  "log-matching": [REUSES_INDEXES],
  "leader-completeness": [known("votes without looking at the candidate's log")],
  "state-machine-safety": [known("commits all that a leader sends")],
  "commit-own-term": [known("commits an entry of an older term by counting")],
  "one-vote-a-term": [known("votes for whoever asks")],
  "promise-before-fsync": [known("answers before the fsync")],
  "durable-is-kept": [known("recovery forgets the last entry")],
  "term-goes-back": [known("begins again at term 0 after a restart")],
  "commit-goes-back": [known("the commit index may fall")],
  "one-leader-commits": [
    {
      name: "votes without adopting the candidate's term",
      file: "raft/step.ts",
      find: "if (message.pre) return true;",
      replace: "if (!message.pre) peer.vote = peer.leader = null;\n    return true;",
    },
  ],
  "quorum-overlap": [known("commits with one less than a majority")],
  "only-voters-stand": [known("a learner stands for election")],
  "configuration-agrees": [known("a snapshot that is taken forgets the configuration")],
  "one-change-at-a-time": [known("makes a second change before the first is applied")],
  "pre-vote-is-free": [known("a pre-candidate raises its own term")],
  "transfer-to-complete": [known("hands over to one that lags")],
  "linearizable-read": [
    {
      name: "reads at the entry before the commit index",
      file: "raft/read-index.ts",
      find: "  const index = peer.log.commit;\n  if (isSingleVoter",
      replace: "  const index = peer.log.commit - 1;\n  if (isSingleVoter",
    },
  ],
  "acknowledged-write": [
    { ...known("answers a write when it is proposed"), systems: ["register"] },
    {
      name: "etcd answers a write when it is proposed",
      file: "systems/etcd/core/member/proposals.ts",
      find: "forwarded: leader !== host.id });",
      replace:
        "forwarded: leader !== host.id });\n    this.#core.answer(pending.caller, {}, { awake: pending.startedAt } as Stamp);",
    },
  ],
  "no-panic": [known("a heartbeat tells of a commit beyond")],
};

export const INVARIANT_MUTANTS: readonly InvariantMutant[] = Object.entries(BY_INVARIANT).flatMap(([key, changes]) =>
  changes.map(({ systems, name, file, find, replace }) => {
    const rule = key as InvariantName;
    const except = changes.flatMap((other) => other.systems ?? []);
    const request = { rule, ...(systems === undefined ? { except } : { systems }) };
    return { name: `${rule}: ${name}`, meant: rule, request, file, find, replace };
  }),
);
