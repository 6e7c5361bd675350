/** The slider on the size of a cluster. Its members crash one by one, with a write before each crash. */
import { present } from "../../base/assert.ts";
import { MS } from "../../base/units.ts";
import { cluster, crash, N1, STEADY, timeOut, write } from "../../run/cases/case.ts";
import { type ProcessId, processIds } from "../../bus/command.ts";
import { stepsOf } from "../cases.ts";
import { never } from "../claims.ts";
import { all, firstAt } from "../facts.ts";
import { confirmed, copies, down } from "../scripts/facts.ts";
import { IN_PICTURE } from "../scripts/raft/parts.ts";
import { type Slider, type SliderOutcome, range } from "./slider.ts";

const ROUND_MS = 100;

/** The leader, n1, is the last. */
const crashOrder = (members: number): ProcessId[] => processIds("n", members).toReversed();
const entryAfter = (crashes: number): string => "abcdefgh".charAt(crashes);

export const MEMBERS: Slider = {
  name: "members",
  story: "minority",
  question: ["Why an odd number of members?", "为什么成员数是奇数？"],
  values: range(1, 7),
  initial: 4,
  tones: { 1: "bad", 3: "good", 4: "warn", 5: "good", 6: "warn", 7: "good" },
  unit: "",
  speed: 0.05,
  show: "stack",
  from: 0.08,
  label: (value) => [`A cluster of ${value} ${value === 1 ? "member" : "members"}`, `集群有 ${value} 个成员`],
  plot: (value) => ({
    ...IN_PICTURE,
    spec: cluster(1, { members: value, ...STEADY }),
    startsAt: 0,
    steps: stepsOf([
      timeOut(1, N1),
      write(ROUND_MS, entryAfter(0), N1),
      ...crashOrder(value).flatMap((id, i) => [
        crash((i + 2) * ROUND_MS - 10, id),
        write((i + 2) * ROUND_MS, entryAfter(i + 1), N1),
      ]),
    ]),
    endsAt: ((value + 2) * ROUND_MS) / 1_000,
  }),
  outcome(replay, value) {
    const commits = range(0, value).map((crashes) => firstAt(confirmed(entryAfter(crashes)), replay, 0));
    const survived = commits.findLastIndex((at) => at !== null);
    const last = entryAfter(survived);
    return {
      ...toleranceOf(value, survived),
      claims: [
        all(...crashOrder(value).slice(0, survived).map(down), copies(last, value - survived), confirmed(last)),
        never(confirmed(entryAfter(survived + 1))),
      ],
      at: present(commits[survived], "a committed write") + 10 * MS,
    };
  },
};

function toleranceOf(members: number, survived: number): Pick<SliderOutcome, "tone" | "verdict" | "text"> {
  const quorum = members - survived;
  const en = `A quorum is ${quorum} of ${members}, so`;
  const zh = `多数派是 ${members} 台中的 ${quorum} 台，所以`;
  const crashes = survived === 1 ? "1 crash" : `${survived} crashes`;
  if (survived === 0)
    return {
      tone: "bad",
      verdict: ["Survives no crash", "一台也不能宕机"],
      text: [`${en} the first crash stops all writes.`, `${zh}只要一台宕机，就无法写入。`],
    };
  if (quorum > survived + 1)
    return {
      tone: "warn",
      verdict: ["One member is wasted", "浪费了一台"],
      text: [
        `${en} writes survive ${crashes}. A cluster of ${members - 1} survives as many.`,
        `${zh}可以容忍 ${survived} 台宕机，和 ${members - 1} 台的集群一样。`,
      ],
    };
  return {
    tone: "good",
    verdict: ["Every member counts", "每台都有用"],
    text: [
      `${en} writes survive ${crashes}. No smaller cluster survives as many.`,
      `${zh}可以容忍 ${survived} 台宕机。更小的集群做不到。`,
    ],
  };
}
