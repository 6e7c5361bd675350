import type { Sentences } from "../../../engine/causes.ts";
import { ASKING } from "./asking.ts";

/** Names, spans and entries come in words. */
export type Sayings = {
  readonly [Says in keyof Sentences]: (
    figures: {
      readonly [Name in keyof Sentences[Says]]: Name extends "span" ? string : Sentences[Says][Name];
    },
  ) => string;
};

const says: Sayings = {
  whyThis: () => "Why did this happen?",
  whyWon: ({ who, term }) => `Why did ${who} win term ${term}?`,
  whyNoLeader: () => "Why is there no leader?",
  whyRefused: ({ who, other }) => `Why did ${who} not vote for ${other}?`,
  whySteppedDown: ({ who }) => `Why did ${who} step down?`,
  whyEntryLost: ({ entry }) => `Why was ${entry} lost?`,
  whyUpdateLost: ({ who }) => `Why was ${who}’s update lost?`,
  whyWriteRefused: ({ who }) => `Why was ${who}’s write refused?`,
  whyHolds: ({ who }) => `Why does ${who} hold the lock?`,
  whyBelieves: ({ who }) => `Why does ${who} think it has the lock?`,
  whyWaits: ({ who }) => `Why does ${who} wait?`,
  whyLockExpired: ({ who }) => `Why did ${who}’s lock expire?`,
  whyLeaseExpired: () => "Why did the lease run out?",
  whyPrimary: ({ who }) => `Why is ${who} the primary?`,
  whyBreach: () => "Why did a rule break?",

  wonFirst: () => "Its timer ended first, and a majority voted for it.",
  wonFirstNewer: () => "Its timer ended first, and its last entry is from a newer term.",
  wonLater: () => "This was not the first try, but it found a majority.",
  noTimerYet: () => "Nobody asks for votes until an election timer ends.",
  noMajorityYet: () => "No candidate has heard yes from a majority yet.",
  noMajorityLeft: ({ count, of }) =>
    count === 0 ? "No server is running." : `At most ${count} of ${of} servers can work together. That is no majority.`,
  neverCommitted: () => "It was never committed, and the new leader did not have it.",
  committedYetLost: () =>
    "It counted as committed, yet the new leader did not have it. Raft’s rules are there to prevent this.",
  staleWrite: ({ who, other }) => `${who} wrote after ${other}, without having the lock. The file did not check.`,
  staleToken: ({ who }) => `${who} did not have the lock, and the file had seen a newer token.`,
  afterExpiry: ({ who }) => `${who}’s lock expired, so it was free for the next.`,
  afterOther: ({ who }) => `The lock was no longer ${who}’s, so it was free for the next.`,
  wasFree: () => "It asked, and nobody else had the lock.",
  notGranted: () => "Its program concluded so. The servers do not agree.",
  notRenewed: () => "No renewal reached the servers in time.",
  fromOutside: () => "Nothing in the run caused it: you did, or the story.",

  crashes: ({ who }) => `${who} crashes.`,
  freezes: ({ who, span }) => `${who} freezes for ${span}. It can send nothing.`,
  frozen: ({ who }) => `${who} freezes. It can send nothing.`,
  wakes: ({ who }) => `${who} wakes up.`,
  cutFrom: ({ who, other }) => `The network cuts ${who} off from ${other}.`,
  messagesLost: ({ who, other, count }) =>
    count === 1
      ? `A message from ${who} does not reach ${other}.`
      : `${count} messages from ${who} do not reach ${other}.`,
  starts: ({ who }) => `${who} starts.`,
  silence: ({ who, span }) => `${who} hears no leader for ${span}, and asks for votes.`,
  silenceFirst: ({ who, span }) => `${who} hears no leader for ${span}. Its timer ends first.`,
  triesAgain: ({ who, span }) => `${who} has not won after ${span}, and asks again.`,
  asks: ({ who, term }) => `${who} asks for votes. Its last entry is from term ${term}.`,
  votes: ({ who, term }) =>
    `${who} says yes: ${term === 0 ? "its own log is empty" : `its own last entry is from term ${term}`}.`,
  wins: ({ who, term, count }) => `With ${count === 1 ? "its own vote" : `${count} votes`}, ${who} leads term ${term}.`,
  hasVotes: ({ who, count }) =>
    count === 1 ? `${who} has only its own vote.` : `${count} have said yes to ${who}, itself included.`,
  timerLeft: ({ who, span }) => `${who}’s timer is the next to end, in ${span}.`,
  appends: ({ who, entry, term }) => `${who} stores ${entry}, of term ${term}.`,
  reachesOnly: ({ who, entry, count }) => `${who} ${count === 1 ? "alone has" : "have"} ${entry}. It is not committed.`,
  commits: ({ who, entry }) => `${who} counts ${entry} as committed.`,
  winsWithout: ({ who, term, entry }) => `${who} wins term ${term} without ${entry}.`,
  winsByNewer: ({ who, term, entry }) =>
    `${who} wins term ${term} without ${entry}: its last entry is from a newer term.`,
  ruleOff: () => "A rule of Raft is switched off.",
  mistakes: ({ who }) => `${who} concludes that it has the lock. It does not.`,
  fenceRefuses: ({ who, token, greatest }) => `The file refuses ${who}’s token ${token}: it has seen ${greatest}.`,
  overwrites: ({ who, other, entry }) => `${who} takes ${other}’s log, and drops ${entry}.`,
  lastRenewal: ({ who, span }) => `${who}’s lock is good for ${span} from here. No renewal follows.`,
  leaseCounted: ({ span }) => `The lease is good for ${span} from here. No renewal follows.`,
  lockExpires: ({ who }) => `${who}’s time is up. The servers drop its lock.`,
  leaseExpires: () => "Its time is up. The leader has it revoked, with its keys.",
  letsGo: ({ who }) => `${who} gives the lock back.`,
  lockGone: ({ who }) => `The servers no longer have ${who}’s lock.`,
  asksForLock: ({ who }) => `${who} asks for the lock.`,
  getsLock: ({ who }) => `${who} gets the lock.`,
  getsAndWrites: ({ who }) => `${who} has the lock now, and writes.`,
  writesOver: ({ who, other }) => `${who}’s write replaces ${other}’s.`,
  wakesAndWrites: ({ who, other }) => `${who} wakes up, and writes over ${other}’s update.`,
  timerEnds: ({ who, span }) => `A timer of ${who} ends, after ${span}.`,
  diskTakes: ({ who, span }) => `${who} waits ${span} for its disk.`,
  travels: ({ who, other, span }) => `${who}’s message to ${other} takes ${span}.`,
  becomesPrimary: ({ who }) => `${who} becomes the primary.`,
};

/** By the type of the trace event. */
const events = {
  woke: (who: string) => `A timer of ${who} ends.`,
  booted: (who: string) => `${who} starts.`,
  asked: (who: string) => `${who} is given a command.`,
  wrote: (who: string) => `${who} writes to its disk.`,
  "sync-began": (who: string) => `${who} waits for its disk.`,
  synced: (who: string) => `The disk of ${who} has stored it.`,
  "entries-shown": (who: string) => `${who} adds to its log.`,
  command: () => "A command comes from outside.",
};

export const EN = {
  says,
  events,
  sends: (who: string, what: string, to: string) => `${who} sends ${to} “${what}”.`,
  gets: (who: string, what: string, from: string) => `${who} gets “${what}” from ${from}.`,
  buffers: (who: string, what: string, from: string) => `“${what}” from ${from} waits for ${who} to wake up.`,
  loses: (from: string, what: string, to: string, why: string) => `“${what}” from ${from} never reaches ${to}: ${why}.`,
  /** Rules that are met often, without their figures: the last step has those. */
  rules: {
    "one-vote-a-term": "A server has one vote in each term, and this one’s was gone.",
    "log-up-to-date": "The candidate’s log is behind the voter’s.",
    "leader-lease": "As far as it knew, there still was a leader.",
    "quorum-inactive": "It heard from no majority for a whole election timeout.",
    "higher-term": "It heard of a newer term.",
  },
  because: (rule: string) => `Because ${rule}.`,
  entry: (label: string) => (label === "" ? "an empty entry" : `“${label}”`),
  resource: "file",
  leases: "leases",
  many: (count: number) => `${count} others`,

  leads: (who: string, term: number) => `${who} leads term ${term}`,
  stillLeads: (who: string) => `${who} still thinks it leads`,
  asks: (who: string) => `${who} asks for votes`,
  primary: (who: string) => `${who} is primary`,
  down: (who: string) => `${who} is down`,
  paused: (who: string) => `${who} is frozen`,
  cut: (others: string) => `cut off from ${others}`,
  waits: (who: string) => `${who} waits`,
  has: (who: string) => `${who} has the lock`,
  thinks: (who: string) => `${who} thinks it has it`,
  lease: (name: string) => `lease ${name}`,
  update: (who: string) => `${who}’s update`,
  refused: (who: string) => `${who} is refused`,
  term: (term: number) => `term ${term}`,
  short: { asks: "asks", down: "down", paused: "frozen", cut: "cut off", wrong: "wrong" },
  timer: "election timer",
  disk: "disk",
  logsBefore: "logs before",
  logsAfter: "logs after",
  rushed: (span: string) => `${span}, fast-forward`,

  diagram: ASKING.en.diagram,
  why: ASKING.en.why,
  title: "Who told whom, and when",
  hint: "Time runs to the right; a slanted line is a message. Drag, zoom, click anything to ask why.",
  keys: "← → events · ↑ ↓ along the causes · Enter why · + − zoom · Shift ← → move · 0 whole run",
  back: "Back to the stage",
  play: "Play",
  pause: "Pause",
  zoomIn: "Zoom in",
  zoomOut: "Zoom out",
  whole: "Whole run",
  bend: "Shorten waits",
  list: "As a list",
  save: "Save…",
  formats: { svg: "Diagram as SVG", png: "Diagram as PNG", jsonl: "Trace as JSON Lines", shiviz: "Trace for ShiViz" },
  questions: "Questions",
  causes: "The chain of causes, oldest first",
  happened: "Events",
  states: "Who was what",
  time: "Time",
  what: "What happened",
  earlier: "Earlier",
  later: "Later",
  working: (percent: number) => `Going through the run… ${percent} %`,
  failed: "The diagram could not be made. The run itself is untouched.",
  unsaved: "The file could not be made.",
  unanswered: "Nothing like that has happened by this moment.",
  summary: (from: string, to: string) =>
    `This run is too long to draw whole. Messages, causes and the saved trace cover ${from} to ${to}; the rest is a summary. Click there for its detail.`,
};
