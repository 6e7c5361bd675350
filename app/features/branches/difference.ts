/** What the difference between two futures came to. */
import { type Both, both, type Micros, type ResourceWrite } from "../../../engine/index.ts";
import type { Fork } from "../../../engine/replay.ts";
import { type Aspect, aspectsOf } from "./aspects.ts";
import { processName } from "./names.ts";
import { when, type Words } from "./words.ts";

export interface Difference {
  readonly headline: string;
  readonly count: string;
  /** What is worth showing of both: what differs in the end, or else what matters most. */
  readonly about: readonly Aspect[];
  /** The one write that the file takes in one future and refuses in the other. */
  readonly write: Both<ResourceWrite> | undefined;
}

const SHOWN_MAX = 3;

export function differenceOf(fork: Fork, words: Words): Difference {
  const { same, messages, partsAt } = fork;
  const ends = both(
    fork.replays,
    (_, side) => new Map(aspectsOf(fork, side, fork.to, words).map((one) => [one.id, one])),
  );
  const all = [...new Map([...ends[0], ...ends[1]]).values()];
  const pairOf = ({ id }: Aspect) => both(ends, (end) => end.get(id));
  const isGrave = (one: Aspect): boolean => pairOf(one).filter((side) => side?.harm).length === 1;
  const rank = (one: Aspect): number => (isGrave(one) ? 0 : one.kind === "stand" ? 2 : 1);
  const differing = all.filter((one) => differ(...pairOf(one))).toSorted((a, b) => rank(a) - rank(b));
  const first = differing.find((one) => one.kind !== "rules" || isGrave(one));
  const writes = otherwiseAnswered(fork);
  return {
    headline: headlineOf(fork, writes.length, first ? pairOf(first) : [], differing.some(isGrave), words),
    count: partsAt === null ? words.allSame(same) : words.someSame(same, Math.max(...messages), when(words, partsAt)),
    about: differing.length > 0 ? differing.slice(0, SHOWN_MAX) : all.slice(1, 2),
    write: writes.length === 1 ? writes[0] : undefined,
  };
}

function differ(a: Aspect | undefined, b: Aspect | undefined): boolean {
  return a?.is !== b?.is || a?.remark !== b?.remark;
}

function headlineOf(
  fork: Fork,
  answers: number,
  gravest: readonly (Aspect | undefined)[],
  isGrave: boolean,
  words: Words,
): string {
  const first = gravest[0] ?? gravest[1];
  const [only, ...more] = fork.differing;
  if (answers > 0 && more.length === 0) return words.answers(answers);
  if (!isGrave && only !== undefined && more.length === 0)
    return words.only(processName(only, fork.replays[0].lab !== undefined));
  if (first === undefined) return only === undefined ? words.nothing : words.alike;
  if (first.kind === "leader" && gravest.some((one) => one?.is === words.nobody)) return words.leaderless;
  return words.comesTo[isGrave && first.kind === "file" ? "lost" : first.kind];
}

function otherwiseAnswered({ replays }: Fork): Both<ResourceWrite>[] {
  return replays[0].writes.flatMap((write) => {
    const twin = replays[1].writes.find(({ at, client }) => at === write.at && client === write.client);
    return twin === undefined || twin.taken === write.taken ? [] : [[write, twin] as const];
  });
}

/** How one future stands with these things at an instant. */
export function standing(fork: Fork, side: 0 | 1, at: Micros, about: readonly Aspect[], words: Words): Aspect[] {
  const all = aspectsOf(fork, side, at, words);
  return about.map(({ id, kind, name }) => all.find((one) => one.id === id) ?? { id, kind, name, is: "–" });
}
