import type { ScriptedStory } from "../../story.ts";
import { ADD_A_MEMBER } from "./add-a-member.ts";
import { CRASH_THE_LEADER } from "./crash-the-leader.ts";
import { FIGURE_7 } from "./figure-7.ts";
import { FIGURE_8_PAPER } from "./figure-8-paper.ts";
import { FIGURE_8 } from "./figure-8.ts";
import { FIRST_ELECTION } from "./first-election.ts";
import { LOG_REPAIR } from "./log-repair.ts";
import { LOG_REPLICATION } from "./log-replication.ts";
import { MINORITY } from "./minority.ts";
import { NO_OP } from "./no-op.ts";
import { PRE_VOTE } from "./pre-vote.ts";
import { SPLIT_VOTE } from "./split-vote.ts";
import { STALE_READ } from "./stale-read.ts";
import { VOTE_REFUSED } from "./vote-refused.ts";

export const RAFT_STORIES: readonly ScriptedStory[] = [
  FIRST_ELECTION,
  CRASH_THE_LEADER,
  MINORITY,
  LOG_REPLICATION,
  SPLIT_VOTE,
  VOTE_REFUSED,
  LOG_REPAIR,
  FIGURE_7,
  FIGURE_8_PAPER,
  FIGURE_8,
  NO_OP,
  PRE_VOTE,
  ADD_A_MEMBER,
  STALE_READ,
];
