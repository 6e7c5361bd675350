/** Facts about slow faults, and about what faults have cost. Seconds are rounded to a tenth. */
import { type Micros, SECOND } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import { STEADY_WRITER } from "../../systems/etcd/services.ts";
import type { Account } from "../../trace/account.ts";
import { majority } from "../../trace/quorum.ts";
import { covers } from "../../trace/spans.ts";
import type { Replay } from "../replay.ts";
import type { Evaluators } from "./evaluators.ts";
import { confAt, serversAt } from "./server-state.ts";

/** All that the fact names has exactly that value, counted from the run's start. */
export interface CostSoFar {
  readonly is: "cost";
  /** The fact is about the run that the story's figure compares. */
  readonly isCompared?: true;
  /** The fact is about the whole run, and not only its past. */
  readonly isFinal?: true;
  /** Only the writes that were sent to these members count. */
  readonly sentTo?: readonly ProcessId[];
  readonly failed?: number;
  /** The failed writes that took effect anyway. */
  readonly applied?: number;
  /** The longest wait of a failed write, and that of a successful one. */
  readonly deadline?: number;
  readonly slowest?: number;
  /** The stalls' total length. It has no value while a stall lasts. */
  readonly stalledFor?: number;
  readonly elections?: number;
}

export type CostFact =
  | CostSoFar
  /** No write can commit. */
  | { readonly is: "stalled" }
  /** The member waits for an fsync of that length. */
  | { readonly is: "fsync"; readonly who: ProcessId; readonly seconds: number }
  /** The links between members take that long. */
  | { readonly is: "latency"; readonly seconds: number }
  /** The number of voters, of those that are running, and of the votes that a majority needs. */
  | { readonly is: "voters"; readonly count: number; readonly up: number; readonly needs?: number };

const rounded = (time: Micros): number => Number((time / SECOND).toFixed(1));

function costAt({ cost }: Account, sentTo: CostSoFar["sentTo"], at: Micros): Record<string, number | null> {
  const writes = cost.writes.filter((write) => write.at <= at && (sentTo?.some((id) => id === write.member) ?? true));
  const [succeeded, failed] = [true, false].map((wanted) =>
    writes.filter(({ fate }) => (fate === "succeeded") === wanted),
  );
  const longest = (some: typeof writes = []): number =>
    rounded(Math.max(0, ...some.map((write) => write.at - write.askedAt)));
  const stalls = cost.stalls.filter(({ from }) => from <= at);
  return {
    failed: failed?.length ?? 0,
    applied: writes.filter(({ fate }) => fate === "failed-but-applied").length,
    deadline: longest(failed),
    slowest: longest(succeeded),
    stalledFor: stalls.some((stall) => covers(stall, at))
      ? null
      : rounded(stalls.reduce((sum, { from, to }) => sum + (to ?? at) - from, 0)),
    elections: cost.leaderChanges.filter((change) => change.at <= at).length,
  };
}

export const COST_EVALUATORS: Evaluators<CostFact> = {
  cost({ is: _is, isCompared, isFinal, sentTo, ...wanted }, replay, at) {
    const account = (isCompared ? replay.figure?.compared : replay)?.account;
    const cost: Readonly<Record<string, number | null>> = account
      ? costAt(account, sentTo, isFinal ? replay.endsAt : at)
      : {};
    return Object.entries(wanted).every(([name, value]) => cost[name] === value);
  },
  stalled: (_, { account }, at) => account.cost.stalls.some((stall) => covers(stall, at)),
  fsync: ({ who, seconds }, { account }, at) =>
    account.cost.diskWaits.some(
      (wait) => wait.process === who && covers(wait, at) && rounded((wait.to ?? at) - wait.from) === seconds,
    ),
  latency: ({ seconds }, { account }, at) =>
    account.cost.slowLinks.some(
      (link) => link.link === null && covers(link, at) && rounded(link.latencyMax) === seconds,
    ),
  voters({ count, up, needs }, replay, at) {
    const { voters } = confAt(replay, at);
    const running = serversAt(replay, at).filter(({ id, liveness }) => voters.includes(id) && liveness === "running");
    return voters.length === count && running.length === up && (needs === undefined || majority(count) === needs);
  },
};

/** The times at which a `CostFact` can change. Only a run with the steady writer has claims about its cost. */
export function costInstants({ account: { cost, clients } }: Replay): Micros[] {
  if (clients.every(({ id }) => id !== STEADY_WRITER)) return [];
  const bounds = [...cost.stalls, ...cost.diskWaits, ...cost.slowLinks].flatMap(({ from, to }) => [from, to ?? from]);
  return [
    ...bounds,
    ...[...cost.leaderChanges, ...cost.writes.filter(({ fate }) => fate !== "succeeded")].map(({ at }) => at),
  ].filter((at) => at >= 0);
}
