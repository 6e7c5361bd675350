/** All that can be said of one future at one instant, the gravest first. */
import { clientName, type Micros } from "../../../engine/index.ts";
import {
  callsAt,
  type Film,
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

export function aspectsOf({ films, broken }: Fork, side: 0 | 1, at: Micros, words: Words): Aspect[] {
  const [film, breach] = [films[side], broken[side]];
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
    ...(film.programs.length > 0
      ? [...ofFile(film, at, words), ...ofPrograms(film, at, words)]
      : ofData(film, at, words)),
    ...ofServers(film, at, words),
  ];
}

function ofFile(film: Film, at: Micros, { stage, stillThere }: Words): Aspect[] {
  if (!hasFile(film)) return [];
  const { last, refused } = fileAt(film, at);
  const loss = film.writes.find((write) => write.lostUpdate && write.at <= at);
  const lost = loss && fileAt(film, loss.at).lost;
  const is = last === undefined ? stage.empty : stage.update(clientName(last.client));
  const remark = lost ? `${stage.update(clientName(lost.client))} ${stage.lost}` : refused ? stillThere : "";
  return [{ id: "file", kind: "file", name: stage.file, is, remark, harm: loss !== undefined }];
}

function ofPrograms(film: Film, at: Micros, words: Words): Aspect[] {
  const stage = wordsFor(words.stage, film);
  const holders = holderNames(stage, film, at);
  const isForOne = film.lab?.prize === "lock" || film.lab?.prize === "lead";
  const harm = isForOne && overlapIn(film) <= at;
  const overlap = {
    id: "overlap",
    kind: "overlap",
    name: words.owners,
    is: harm ? words.twoAtOnce : words.oneAtATime,
    harm,
  } as const;
  const is = rowAt(film, at)?.value ?? (holders === "" ? stage.lockFree : stage.lockOf(holders));
  return [
    ...(isForOne ? [overlap] : []),
    { id: "prize", kind: "prize", name: stage.theLock, is },
    ...programsAt(film, at).map(
      (program): Aspect => ({
        id: program.id,
        kind: "prize",
        name: stage.program(clientName(program.id)),
        is: cardWords(stage, program, film, at)[0],
      }),
    ),
  ];
}

const overlaps = new WeakMap<Film, Micros>();

/** It takes a look at every instant, and is asked for at each move of the slider. */
function overlapIn(film: Film): Micros {
  const at = overlaps.get(film) ?? firstAt({ is: "overlap" }, film, 0) ?? Number.POSITIVE_INFINITY;
  overlaps.set(film, at);
  return at;
}

function ofData(film: Film, at: Micros, { stage }: Words): Aspect[] {
  const { cluster } = stage;
  const asked = new Map<string, number>();
  const values = new Set(serversAt(film, at).flatMap(({ value }) => value ?? []));
  const keys = new Map(
    storeAt(film, "changes", at).map(({ key, type, value }) => [key, type === "put" ? value : cluster.deleted]),
  );
  const printed = storeAt(film, "lines", at).findLast(({ stream, text }) => stream !== "typed" && text !== "");
  return [
    ...callsAt(film, at).map((call): Aspect => {
      const name = call.does === "write" ? cluster.write(call.value ?? "") : cluster.read;
      asked.set(name, (asked.get(name) ?? 0) + 1);
      return {
        id: `${name} ${asked.get(name)}`,
        kind: "answer",
        name,
        is: answerOf(call, film, cluster),
        harm: isStale(call, film),
      };
    }),
    ...(film.calls
      ? [{ id: "value", kind: "value", name: stage.applied, is: [...values].toSorted().join(", ") || "–" } as const]
      : []),
    ...Array.from(keys, ([name, is]): Aspect => ({ id: `key ${name}`, kind: "value", name, is })),
    ...(printed ? [{ id: "console", kind: "answer", name: cluster.console, is: printed.text } as const] : []),
  ];
}

function ofServers(film: Film, at: Micros, { stage, nobody }: Words): Aspect[] {
  const hosts = hostsAt(film, at);
  if (hosts.length > 0)
    return [
      { id: "leader", kind: "leader", name: stage.lab.hosts.primary, is: primaryAt(film, at) ?? nobody },
      ...hosts.map(({ id, role, liveness }) =>
        stand(id, liveness === "running" ? stage.lab.hosts[role] : stage.roles[liveness]),
      ),
    ];
  const leader = heardLeader(film, at);
  return [
    {
      id: "leader",
      kind: "leader",
      name: stage.roles.leader,
      is: leader === null ? nobody : `${leader.id} · ${stage.term(leader.term)}`,
    },
    ...serversAt(film, at).map(({ id, role, liveness }) => {
      if (liveness !== "running") return stand(id, stage.roles[liveness]);
      const one = stand(id, stage.roles[role]);
      return role === "leader" && leader?.id !== id ? { ...one, remark: stage.unheard } : one;
    }),
  ];
}

const stand = (id: string, is: string): Aspect => ({ id, kind: "stand", name: id, is });
