/** All that can be said of one future at one instant, the gravest first. */
import { clientName, type Micros } from "../../../engine/index.ts";
import {
  callsAt,
  type Replay,
  firstAt,
  type Fork,
  hasFile,
  heardLeader,
  hostsAt,
  isStale,
  primaryAt,
  programsAt,
  rowAt,
  serversAt,
  storeAt,
} from "../../../engine/replay.ts";
import { languageOf } from "../../i18n/language.ts";
import { cardWords, holderNames, wordsFor } from "../../views/story/stage/card-words.ts";
import { answerOf } from "../../views/story/stage/cluster/call-words.ts";
import { fileAt } from "../../views/story/stage/file-state.ts";
import type { Words } from "./words.ts";

export interface Aspect {
  /** The same in both futures. */
  readonly id: string;
  readonly kind: Exclude<keyof Words["comesTo"], "lost">;
  readonly name: string;
  readonly is: string;
  readonly remark?: string;
  readonly harm?: boolean;
}

export function aspectsOf({ replays, broken }: Fork, side: 0 | 1, at: Micros, words: Words): Aspect[] {
  const [replay, breach] = [replays[side], broken[side]];
  const rules = { id: "rules", kind: "rules", name: words.rules, is: words.hold } as const;
  return [
    breach === null || breach.at > at
      ? rules
      : {
          ...rules,
          is: words.broken,
          remark: languageOf(words.lang).find(`check.${breach.rule}`) ?? breach.rule,
          harm: true,
        },
    ...(replay.programs.length > 0
      ? [...ofFile(replay, at, words), ...ofPrograms(replay, at, words)]
      : ofData(replay, at, words)),
    ...ofServers(replay, at, words),
  ];
}

function ofFile(replay: Replay, at: Micros, { stage, stillThere }: Words): Aspect[] {
  if (!hasFile(replay)) return [];
  const { last, refused } = fileAt(replay, at);
  const loss = replay.writes.find((write) => write.lostUpdate && write.at <= at);
  const lost = loss && fileAt(replay, loss.at).lost;
  const is = last === undefined ? stage.empty : stage.update(clientName(last.client));
  const remark = lost ? `${stage.update(clientName(lost.client))} ${stage.lost}` : refused ? stillThere : "";
  return [{ id: "file", kind: "file", name: stage.file, is, remark, harm: loss !== undefined }];
}

function ofPrograms(replay: Replay, at: Micros, words: Words): Aspect[] {
  const stage = wordsFor(words.stage, replay);
  const holders = holderNames(stage, replay, at);
  const isForOne = replay.lab?.prize === "lock" || replay.lab?.prize === "lead";
  const harm = isForOne && overlapIn(replay) <= at;
  const overlap = {
    id: "overlap",
    kind: "overlap",
    name: words.owners,
    is: harm ? words.twoAtOnce : words.oneAtATime,
    harm,
  } as const;
  const is = rowAt(replay, at)?.value ?? (holders === "" ? stage.lockFree : stage.lockOf(holders));
  return [
    ...(isForOne ? [overlap] : []),
    { id: "prize", kind: "prize", name: stage.theLock, is },
    ...programsAt(replay, at).map(
      (program): Aspect => ({
        id: program.id,
        kind: "prize",
        name: stage.program(clientName(program.id)),
        is: cardWords(stage, program, replay, at)[0],
      }),
    ),
  ];
}

const overlaps = new WeakMap<Replay, Micros>();

/** It takes a look at every instant, and is asked for at each move of the slider. */
function overlapIn(replay: Replay): Micros {
  const at = overlaps.get(replay) ?? firstAt({ is: "overlap" }, replay, 0) ?? Number.POSITIVE_INFINITY;
  overlaps.set(replay, at);
  return at;
}

function ofData(replay: Replay, at: Micros, { stage }: Words): Aspect[] {
  const { cluster } = stage;
  const asked = new Map<string, number>();
  const values = new Set(serversAt(replay, at).flatMap(({ value }) => value ?? []));
  const keys = new Map(
    storeAt(replay, "changes", at).map(({ key, type, value }) => [key, type === "put" ? value : cluster.deleted]),
  );
  const printed = storeAt(replay, "lines", at).findLast(({ stream, text }) => stream !== "typed" && text !== "");
  return [
    ...callsAt(replay, at).map((call): Aspect => {
      const name = call.does === "write" ? cluster.write(call.value ?? "") : cluster.read;
      asked.set(name, (asked.get(name) ?? 0) + 1);
      return {
        id: `${name} ${asked.get(name)}`,
        kind: "answer",
        name,
        is: answerOf(call, replay, cluster),
        harm: isStale(call, replay),
      };
    }),
    ...(replay.calls
      ? [{ id: "value", kind: "value", name: stage.applied, is: [...values].toSorted().join(", ") || "–" } as const]
      : []),
    ...Array.from(keys, ([name, is]): Aspect => ({ id: `key ${name}`, kind: "value", name, is })),
    ...(printed ? [{ id: "console", kind: "answer", name: cluster.console, is: printed.text } as const] : []),
  ];
}

function ofServers(replay: Replay, at: Micros, { stage, nobody }: Words): Aspect[] {
  const hosts = hostsAt(replay, at);
  if (hosts.length > 0)
    return [
      { id: "leader", kind: "leader", name: stage.lab.hosts.primary, is: primaryAt(replay, at) ?? nobody },
      ...hosts.map(({ id, role, liveness }) =>
        stand(id, liveness === "running" ? stage.lab.hosts[role] : stage.roles[liveness]),
      ),
    ];
  const leader = heardLeader(replay, at);
  return [
    {
      id: "leader",
      kind: "leader",
      name: stage.roles.leader,
      is: leader === null ? nobody : `${leader.id} · ${stage.term(leader.term)}`,
    },
    ...serversAt(replay, at).map(({ id, role, liveness }) => {
      if (liveness !== "running") return stand(id, stage.roles[liveness]);
      const one = stand(id, stage.roles[role]);
      return role === "leader" && leader?.id !== id ? { ...one, remark: stage.unheard } : one;
    }),
  ];
}

const stand = (id: string, is: string): Aspect => ({ id, kind: "stand", name: id, is });
