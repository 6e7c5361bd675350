/** The common questions, in the order in which Learn lists them. */
import { ETCD_QUESTIONS } from "./etcd.ts";
import { LOCK_QUESTIONS } from "./locks.ts";
import type { Question } from "./question.ts";
import { RAFT_QUESTIONS } from "./raft.ts";

export const QUESTION_GROUPS = [
  { chapter: "raft", questions: RAFT_QUESTIONS },
  { chapter: "etcd", questions: ETCD_QUESTIONS },
  { chapter: "lock", questions: LOCK_QUESTIONS },
] as const;

export const QUESTIONS: readonly Question[] = QUESTION_GROUPS.flatMap(({ questions }) => questions);
