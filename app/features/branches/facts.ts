/** Lists the facts about one branch at one time, the most serious first. */
import { memberModel } from "../../views/stage/cluster/model.ts";
import { clientName, type Micros, nameIn, STEADY_WRITER } from "../../../engine/index.ts";
import {
  callsAt,
  type ForkComparison,
  hasFile,
  clusterAt,
  isStale,
  programsAt,
  type Replay,
  rowAt,
  serversAt,
  storeAt,
} from "../../../engine/api/replay.ts";
import { languageOf } from "../../i18n/language.ts";
import { cardText, holderNames } from "../../views/story/stage/card-text.ts";
import { stringsFor } from "../../views/stage/words/prizes.ts";
import { answerOf } from "../../views/story/stage/cluster/call-text.ts";
import { CLUSTER_MESSAGES } from "../../views/story/stage/cluster/messages.ts";
import { fileAt } from "../../views/story/stage/file-state.ts";
import type { BranchStrings } from "./messages.ts";

export interface BranchFact {
  /** Identifies the same fact in both branches. */
  readonly id: string;
  readonly kind: Exclude<keyof BranchStrings["comesTo"], "lost">;
  readonly name: string;
  readonly is: string;
  readonly remark?: string;
  readonly isAnomaly?: boolean;
  /** Nobody has the role that this fact is about. */
  readonly isVacant?: boolean;
}

export function factsOf(
  { replays, broken }: Pick<ForkComparison, "replays" | "broken">,
  side: 0 | 1,
  at: Micros,
  strings: BranchStrings,
): BranchFact[] {
  const [replay, violation] = [replays[side], broken[side]];
  const rules = { id: "rules", kind: "rules", name: strings.rules, is: strings.hold } as const;
  return [
    violation === null || violation.at > at
      ? rules
      : {
          ...rules,
          is: strings.broken,
          remark: languageOf(strings.lang).find(`check.${violation.rule}`) ?? violation.rule,
          isAnomaly: true,
        },
    ...writerFacts(replay, at, strings),
    ...(replay.programs.length > 0
      ? [...fileFacts(replay, at, strings), ...programFacts(replay, at, strings)]
      : dataFacts(replay, at, strings)),
    ...serverFacts(replay, at, strings),
  ];
}

/** The steady writer's key ends the same however many of its writes have failed. */
function writerFacts({ account }: Replay, at: Micros, { failedWrites }: BranchStrings): BranchFact[] {
  const ended = account.cost.writes.filter((write) => write.client === STEADY_WRITER && write.at <= at);
  const failed = ended.filter(({ fate, member }) => fate !== "succeeded" && member !== null);
  return ended.length === 0 ? [] : [{ id: "failed", kind: "failed", name: failedWrites, is: String(failed.length) }];
}

function fileFacts(replay: Replay, at: Micros, { stage, stillThere }: BranchStrings): BranchFact[] {
  if (!hasFile(replay)) return [];
  const { last, refused } = fileAt(replay, at);
  if (replay.account.reads !== undefined) {
    const { value = 0, expected = 0 } = last?.count ?? {};
    const isAnomaly = value !== expected;
    const remark = isAnomaly ? stage.shouldBe(String(expected)) : "";
    return [{ id: "file", kind: "counter", name: stage.counter.file, is: String(value), remark, isAnomaly }];
  }
  const loss = replay.account.writes.find((write) => write.fate === "stale" && write.at <= at);
  const lost = loss && fileAt(replay, loss.at).lost;
  const is = last === undefined ? stage.empty : stage.update(clientName(last.client));
  const remark = lost ? `${stage.update(clientName(lost.client))} ${stage.lost}` : refused ? stillThere : "";
  return [{ id: "file", kind: "file", name: stage.file, is, remark, isAnomaly: loss !== undefined }];
}

function programFacts(replay: Replay, at: Micros, strings: BranchStrings): BranchFact[] {
  const stage = stringsFor(strings.stage, replay);
  const holders = holderNames(stage, replay, at);
  const isForOne = hasFile(replay);
  const isAnomaly = replay.account.overlaps.some(({ from }) => from <= at);
  const overlap = {
    id: "overlap",
    kind: "overlap",
    name: strings.owners,
    is: isAnomaly ? strings.twoAtOnce : strings.oneAtATime,
    isAnomaly,
  } as const;
  const is = rowAt(replay, at)?.value ?? (holders === "" ? stage.lockFree : stage.lockOf(holders));
  return [
    ...(isForOne ? [overlap] : []),
    { id: "prize", kind: "prize", name: stage.theLock, is },
    ...programsAt(replay, at).map(
      (program): BranchFact => ({
        id: program.id,
        kind: "prize",
        name: stage.program(clientName(program.id)),
        is: cardText(stage, program, replay, at)[0],
      }),
    ),
  ];
}

function dataFacts(replay: Replay, at: Micros, { stage }: BranchStrings): BranchFact[] {
  const cluster = CLUSTER_MESSAGES[stage.lang];
  const counts = new Map<string, number>();
  const values = new Set(serversAt(replay, at).flatMap(({ value }) => value ?? []));
  const keys = new Map(
    storeAt(replay, "changes", at).map(({ key, type, value }) => [key, type === "put" ? value : cluster.deleted]),
  );
  const printed = storeAt(replay, "lines", at).findLast(({ stream, text }) => stream !== "typed" && text !== "");
  return [
    ...callsAt(replay, at).map((call): BranchFact => {
      const name = call.does === "write" ? cluster.write(call.value ?? "") : cluster.read;
      counts.set(name, (counts.get(name) ?? 0) + 1);
      return {
        id: `${name} ${counts.get(name)}`,
        kind: "answer",
        name,
        is: answerOf(call, replay, cluster),
        isAnomaly: isStale(call, replay),
      };
    }),
    ...(replay.account.requests.length > 0
      ? [{ id: "value", kind: "value", name: stage.applied, is: [...values].toSorted().join(", ") || "–" } as const]
      : []),
    ...Array.from(keys, ([name, is]): BranchFact => ({ id: `key ${name}`, kind: "value", name, is })),
    ...(printed ? [{ id: "console", kind: "answer", name: cluster.console, is: printed.text } as const] : []),
  ];
}

function serverFacts(replay: Replay, at: Micros, { stage, nobody }: BranchStrings): BranchFact[] {
  const cluster = clusterAt(replay, at);
  const members = cluster.members.map((member) => memberModel(member, cluster, stage));
  const leader = members.find(({ id }) => id === cluster.leader);
  const name = stage.roles[cluster.members.some(({ host }) => host !== undefined) ? "primary" : "leader"];
  return [
    {
      id: "leader",
      kind: "leader",
      name,
      is: leader ? [nameIn(replay.account, leader.id, "short"), leader.term ?? []].flat().join(" · ") : nobody,
      isVacant: leader === undefined,
    },
    ...members.map(
      ({ id, role, look }): BranchFact => ({
        id,
        kind: "stand",
        name: nameIn(replay.account, id, "short"),
        is: role,
        ...(look === "isolated" && { remark: stage.lostQuorum }),
      }),
    ),
  ];
}
