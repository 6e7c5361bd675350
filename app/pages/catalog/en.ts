import type { ReactNode } from "react";
import type { StoryEnding } from "../../../engine/outcomes.ts";
import { roundedSeconds } from "./axis.ts";
import { COMPARE_EN } from "./compare/en.ts";

/** For each kind of ending, the verdict and any further detail. */
export type EndingStrings = {
  readonly [Is in StoryEnding["is"]]: (
    ending: StoryEnding & { readonly is: Is },
  ) => readonly [string, ...(string | false)[]];
};

const tally = ({ value, expected }: { readonly value: string | number; readonly expected: number }): string =>
  `${value} after ${expected} ${expected === 1 ? "increment" : "increments"}`;

const ENDINGS: EndingStrings = {
  "two-leaders-of-a-term": () => ["two leaders in one term"],
  "no-leader": () => ["no leader"],
  "leader-deposed": () => ["a healthy leader is deposed"],
  "lost-write": () => ["an acknowledged write is lost"],
  "machines-differ": () => ["state machines diverge"],
  "unanswered-read": () => ["a read gets no answer"],
  "stale-read": () => ["a stale read"],
  "no-harm": () => ["no harm done"],
  "lost-update": () => ["an update is lost"],
  "nobody-holds": () => ["nobody takes the lock"],
  overlap: ({ count, from, times }) => [
    `${["two", "three"][count - 2] ?? count} at once`,
    `from ${roundedSeconds(from)} s`,
    times > 1 && `${times} times`,
  ],
  "own-lock": ({ who, span }) => [`${who} waits for its own lock`, `for ${roundedSeconds(span)} s`],
  "no-successor": () => ["nobody takes over"],
  "manual-lock-expired": () => ["the lock expires unnoticed"],
  fenced: ({ who }) => ["saved by fencing", `${who}’s write is refused`],
  "holder-refused": ({ who }) => ["the holder is refused", `${who} has the lock, and cannot write`],
  fails: ({ who }) => [`${who}’s program fails`],
  stuck: ({ who }) => [`${who} is left waiting`],
  "without-lock": ({ who, from }) => [
    `${who} works without the lock`,
    `from ${roundedSeconds(from)} s; never two at once`,
  ],
  "in-turn": ({ unused, gaveUp, herd }) => [
    "one at a time",
    herd !== null && `but ${herd.toLocaleString("en")} wake-ups`,
    gaveUp.length > 0 && (gaveUp.length > 1 ? `${gaveUp.length} give up` : `${gaveUp.join()} gives up`),
    roundedSeconds(unused) >= 1 && `${roundedSeconds(unused)} s with no live holder`,
  ],
  "not-found": ({ who }) => [`${who} runs, and is not listed`],
  "all-found": () => ["watchers are up to date"],
  counted: (ending) => ["the count is right", tally(ending)],
  miscounted: (ending) => ["the count is wrong", tally(ending)],
  finished: ({ count, of }) => [`${count} of ${of} finish`],
};

export const EN = {
  about: "Simulated failure scenarios for Raft, etcd and distributed locks, each with a timeline of its run.",
  learn: "Learn",
  lead: "See how Raft, etcd and distributed locks work, and how they fail.",
  start: "Start:",
  resume: "Continue:",
  step: (number: ReactNode, of: number): ReactNode[] => ["Step ", number, ` of ${of}`],
  course: "The course",
  doneOf: (count: ReactNode, of: number): ReactNode[] => [count, ` of ${of} done`],
  courseHas: (stories: number, challenges: number) => `${stories} stories and ${challenges} challenges`,
  exportProgress: "Export progress",
  importProgress: "Import progress",
  progressResults: {
    imported: "The file’s steps have been added.",
    "not-progress": "This is not a Lockstep progress file.",
    "no-storage": "This browser does not let Lockstep store progress.",
  },
  ownChallenge: "Open a challenge file",
  here: "You are here",
  done: "Done",
  minutes: (count: number) => `${count} min`,
  chapters: {
    raft: ["Raft", "How a cluster agrees on one log"],
    etcd: ["etcd", "Revisions, watches and leases"],
    lock: ["Locks", "What a lock does and does not guarantee"],
    today: ["Locks in production", "PostgreSQL, Redisson and Kubernetes"],
  },
  doors: {
    "which-lock": ["Which lock should I use?", "Answer three questions."],
    "is-my-lock-safe": ["Is my lock safe?", "Test your lock against faults."],
    "docs-and-talks": ["Put this in my docs or talk", "Embed a run or make slides."],
  },
  stack: ["See the whole stack", "A lock, etcd and Raft at once."],
  kinds: {
    guide: "A guide",
    comparison: "A comparison",
    manual: "Docs",
    break: "Break it",
    fix: "Fix it",
    answer: "An answer",
    slider: "A slider",
    definition: "Raft paper",
  },
  inFigure: (name: string, figure: number) => `${name} (Figure ${figure})`,
  questions: {
    title: "Questions",
    about: "A short answer, and the run that shows it.",
    open: "Open this run on a full page",
    all: "All questions",
    similar: "No exact answer. Is your question one of these?",
    related: "Related questions",
  },
  sliders: {
    title: "Sliders",
    about: "Change one number, and see where the outcome changes.",
    caption: (value: string, outcome: string) => `${value}. ${outcome}`,
  },
  manual: { search: "Search the docs and stories", contents: "Contents", language: "The docs are in English only." },
  nearest: "Nearest topics",
  story: "A story",
  cases: (count: number) => `${count} cases`,
  allCases: (count: number) => `Browse all ${count} edge cases`,
  casesAbout: "Edge cases, each with its outcome.",
  rules: "Raft: what each rule prevents",
  rulesAbout: "Switch off one safeguard, and see what breaks.",
  search: "Search questions, stories, sliders and cases",
  examples: "Search or ask: “split brain”, “Figure 8”, “Is Redlock safe?”",
  found: "Found:",
  byEnding: "By outcome",
  tones: { all: "all", wrong: "went wrong", well: "stayed safe" },
  noHit: (stories: number, cases: number) =>
    `Nothing matches all of these words. Try fewer, or browse the ${stories} stories and ${cases} cases on Raft, etcd, ZooKeeper, Redis, PostgreSQL and Kubernetes.`,
  legend: {
    holder: "has the lock",
    leader: "leads",
    "stale-holder": "stale holder",
    "stale-leader": "stale leader",
    "other-lock": "holds another lock",
    listed: "still the holder on the servers",
    key: "a value",
    stored: "on disk",
    working: "works",
    candidate: "asks for votes",
    waiting: "waits",
    paused: "paused",
    down: "crashed",
  },
  endings: ENDINGS,
  compare: COMPARE_EN,
  run: "Run this case",
  alike: "Related cases",
  noScript: "With JavaScript this story plays, and you can change what happens. These are its scenes.",
  noStory: "There is no such story.",
  noPage: "There is no such page.",
  wayOn: "Check the URL for typos, or browse the list of all stories and cases.",
  didYouMean: "Did you mean",
  searchFor: "Search for",
};
