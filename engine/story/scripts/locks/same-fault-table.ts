/**
 * The table with which `same-fault` ends. A page has only the run that is playing, so `same-fault-table.slow.test.ts` records
 * the other runs' answers in `same-fault-outcomes.json`, and fails if that file is out of date.
 */
import { A, B, N1 } from "../../../labs/cases/parts.ts";
import { all, type Fact, not } from "../../facts.ts";
import type { OutcomeAnswer, OutcomeRow, OutcomeTable } from "../../story.ts";
import { down } from "../facts.ts";
import { believes } from "./parts.ts";
import RECORDED from "./same-fault-outcomes.json" with { type: "json" };

const yesOrNo = (hazard: Fact): OutcomeAnswer[] => [
  { label: ["Yes", "是"], fact: hazard, isBad: true },
  { label: ["No", "否"], fact: not(hazard) },
];

export const TOLD: OutcomeRow = {
  fromScene: 6,
  question: ["Was A told OK before n1 crashed?", "n1 宕机前，A 是否已收到 OK？"],
  when: down(N1),
  answers: yesOrNo(believes(A)),
  recorded: RECORDED.told,
};

export const HOLDERS: OutcomeRow = {
  fromScene: 6,
  question: ["Who then thinks that it has the lock?", "之后谁认为自己持有锁？"],
  when: 5,
  answers: [
    { label: ["Only A", "只有 A"], fact: all(believes(A), not(believes(B))) },
    { label: ["Only B", "只有 B"], fact: all(believes(B), not(believes(A))) },
    { label: ["A and B", "A 和 B"], fact: all(believes(A), believes(B)), isBad: true },
  ],
  recorded: RECORDED.holders,
};

/** Its three runs have the same programs, and a long pause of A in place of the crash. */
export const LATE_WRITE: OutcomeRow = {
  fromScene: 7,
  question: ["If A pauses instead, can it overwrite B’s update?", "换成 A 停顿，它是否会覆盖 B 的更新？"],
  when: 100,
  answers: yesOrNo({ is: "lost-update" }),
  recorded: RECORDED.lateWrite,
};

export const THREE_OUTCOMES: OutcomeTable = {
  columns: ["etcd", "ZooKeeper", "Redis"],
  rows: [TOLD, HOLDERS, LATE_WRITE],
};
