/** Keeps chains in step with their entries in a Raft log. */
import type { Micros } from "../../../base/units.ts";
import type { ProcessId } from "../../../bus/command.ts";
import { OpenChains } from "./open-chains.ts";
import { campaignOf } from "./raft-legs.ts";
import { entryId, type LogEntryView } from "./view.ts";

/** A new leader's no-op ends its campaign. */
export function addNoOp(
  chains: OpenChains,
  at: Micros,
  member: ProcessId,
  { term, index }: Pick<LogEntryView, "term" | "index">,
): void {
  const [chain, wanted] = campaignOf(chains, member);
  if (chain === undefined || wanted !== term || chain.entry !== undefined) return;
  chains.beat("propose", at, member, chains.amend(chain, { entry: { term, index }, pendingAt: member }));
}

/** Closes the chains whose entries are lost, and the committed no-ops, which the store never reports as applied. */
export function closeSettled(
  chains: OpenChains,
  at: Micros,
  entries: Pick<ReadonlyMap<string, LogEntryView>, "get">,
): void {
  for (const chain of chains.all) {
    const { cause, entry, pendingAt } = chain;
    if (entry === undefined || pendingAt === undefined) continue;
    const stage = entries.get(entryId(entry))?.stage;
    const isUncommitted = stage === "proposed" || stage === "stored";
    if (isUncommitted || (stage === "committed" && cause.is !== "campaign")) continue;
    chains.amend(chain, { pendingAt: undefined, ...(stage === "lost" && { lostAt: pendingAt }) });
    if (stage === "lost") chains.beat("discard", at, pendingAt, chain);
  }
}

export function forgetTruncated(chains: OpenChains, member: ProcessId, from: number): void {
  for (const chain of chains.all)
    if (chain.lostAt === member && (chain.entry?.index ?? 0) >= from) chains.amend(chain, { lostAt: undefined });
}
