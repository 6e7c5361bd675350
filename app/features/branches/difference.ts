/** Summarises how the outcomes of two branches differ. */
import { type Both, both, type Micros, nameIn, type ResourceWrite } from "../../../engine/index.ts";
import type { ForkComparison } from "../../../engine/api/replay.ts";
import { type BranchFact, factsOf } from "./facts.ts";
import { type BranchStrings, formatTime } from "./messages.ts";

export interface Difference {
  readonly headline: string;
  readonly count: string;
  /** The facts to show for both: those that differ at the end, or else the most important one. */
  readonly about: readonly BranchFact[];
  /** The write that the file accepts in one branch and refuses in the other, if there is exactly one. */
  readonly write: Both<ResourceWrite> | undefined;
}

const SHOWN_MAX = 3;

export function differenceOf(fork: ForkComparison, strings: BranchStrings): Difference {
  const { same, messages, divergesAt } = fork;
  const finalFacts = both(
    fork.replays,
    (_, side) => new Map(factsOf(fork, side, fork.to, strings).map((one) => [one.id, one])),
  );
  const all = [...new Map([...finalFacts[0], ...finalFacts[1]]).values()];
  const pairOf = ({ id }: BranchFact) => both(finalFacts, (end) => end.get(id));
  const isSerious = (one: BranchFact): boolean => pairOf(one).filter((side) => side?.isAnomaly).length === 1;
  const rank = (one: BranchFact): number => (isSerious(one) ? 0 : one.kind === "stand" ? 2 : 1);
  const differing = all.filter((one) => differ(...pairOf(one))).toSorted((a, b) => rank(a) - rank(b));
  const first = differing.find((one) => one.kind !== "rules" || isSerious(one));
  const writes = differingWrites(fork);
  return {
    headline: headlineOf(fork, writes.length, first ? pairOf(first) : [], differing.some(isSerious), strings),
    count:
      divergesAt === null
        ? strings.allSame(same)
        : strings.someSame(same, Math.max(...messages), formatTime(strings, divergesAt)),
    about: differing.length > 0 ? differing.slice(0, SHOWN_MAX) : all.slice(1, 2),
    write: writes.length === 1 ? writes[0] : undefined,
  };
}

function differ(a: BranchFact | undefined, b: BranchFact | undefined): boolean {
  return a?.is !== b?.is || a?.remark !== b?.remark;
}

function headlineOf(
  fork: ForkComparison,
  answers: number,
  mostSerious: readonly (BranchFact | undefined)[],
  isSerious: boolean,
  strings: BranchStrings,
): string {
  const first = mostSerious[0] ?? mostSerious[1];
  const [only, ...more] = fork.differing;
  if (answers > 0 && more.length === 0) return strings.answers(answers);
  if (!isSerious && only !== undefined && more.length === 0)
    return strings.only(nameIn(fork.replays[0].account, only, "title"));
  if (first === undefined) return only === undefined ? strings.nothing : strings.alike;
  if (first.kind === "leader" && mostSerious.some((one) => one?.isVacant)) return strings.leaderless;
  return strings.comesTo[isSerious && first.id === "file" ? "lost" : first.kind];
}

function differingWrites({ replays }: ForkComparison): Both<ResourceWrite>[] {
  return replays[0].account.writes.flatMap((write) => {
    const twin = replays[1].account.writes.find(({ at, client }) => at === write.at && client === write.client);
    return twin === undefined || (twin.fate === "refused") === (write.fate === "refused")
      ? []
      : [[write, twin] as const];
  });
}

/** The values of these facts in one branch at a given time. */
export function factsAt(
  fork: ForkComparison,
  side: 0 | 1,
  at: Micros,
  about: readonly BranchFact[],
  strings: BranchStrings,
): BranchFact[] {
  const all = factsOf(fork, side, at, strings);
  return about.map(({ id, kind, name }) => all.find((one) => one.id === id) ?? { id, kind, name, is: "–" });
}
