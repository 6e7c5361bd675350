import type { Sentences } from "../../../../engine/api/explain.ts";
import { MESSAGES } from "../../../views/why-button/messages.ts";

/** English strings for the "Why?" diagram. Names, durations and entries arrive already formatted. */
export type PhraseStrings = {
  readonly [Says in keyof Sentences]: (
    figures: {
      readonly [Name in keyof Sentences[Says]]: Name extends "span" ? string : Sentences[Says][Name];
    },
  ) => string;
};

const says: PhraseStrings = {
  whyThis: () => "Why did this happen?",
  whyWon: ({ who, term }) => `Why did ${who} win term ${term}?`,
  whyLeads: ({ who }) => `Why did ${who} become the leader?`,
  whyNoLeader: () => "Why is there no leader?",
  whyRefused: ({ who, other, term }) => `Why did ${who} not vote for ${other} in term ${term}?`,
  whySteppedDown: ({ who }) => `Why did ${who} step down?`,
  whyEntryLost: ({ entry }) => `Why was ${entry} lost?`,
  whyUpdateLost: ({ who }) => `Why was ${who}’s update lost?`,
  whyWriteRefused: ({ who }) => `Why was ${who}’s write refused?`,
  whyHolds: ({ who }) => `Why does ${who} hold the lock?`,
  whyBelieves: ({ who }) => `Why does ${who} think it has the lock?`,
  whyWaits: ({ who }) => `Why does ${who} wait?`,
  whyLockExpired: ({ who }) => `Why did ${who}’s lock expire?`,
  whyWaiterExpired: ({ who }) => `Why did ${who}’s lease expire?`,
  whyLeaseExpired: () => "Why did the lease expire?",
  whyPrimary: ({ who }) => `Why is ${who} the primary?`,
  whyViolation: () => "Why was an invariant violated?",

  wonFirst: () => "Its election timer fired first, and a majority voted for it.",
  wonFirstNewer: () => "Its election timer fired first, and its last entry is from a newer term.",
  wonLater: () => "Earlier elections failed, but this one won a majority.",
  elected: () => "It had every committed write, and a majority elected it.",
  notElectedYet: () => "A majority has not elected one yet.",
  noTimerYet: () => "No server asks for votes until its election timer fires.",
  noMajorityYet: () => "No candidate has received a majority of the votes yet.",
  votesWaitForDisk: () => "A server that waits for its disk can send no vote, and some disks are slow.",
  noMajorityLeft: ({ count, of }) =>
    count === 0
      ? "No server is running."
      : count === 1
        ? `None of the ${of} servers can reach another. One alone is not a quorum.`
        : `At most ${count} of ${of} servers can reach each other. That is not a quorum.`,
  neverCommitted: () => "It was never committed, and the new leader did not have it.",
  committedYetLost: () => "It was marked as committed, yet the new leader did not have it.",
  staleWrite: ({ who, other }) => `${who} wrote after ${other}, without having the lock. The file accepted the write.`,
  staleRead: ({ who, other }) => `${who} read the counter before ${other} wrote it, and wrote it afterwards.`,
  staleToken: ({ who }) => `${who} did not have the lock, and the storage had seen a newer token.`,
  afterExpiry: ({ who }) => `${who}’s lock expired, so it was free for the next waiter.`,
  afterLoss: ({ who }) => `No server that granted it the lock had a record of ${who}’s lock.`,
  afterOther: ({ who }) => `The lock was no longer ${who}’s, so it was free for the next waiter.`,
  tookOver: ({ who }) => `It took over when ${who} could not be reached.`,
  wasFree: () => "It asked, and nobody else had the lock.",
  notGranted: () => "Its own code concluded that, but the servers disagree.",
  notReleased: () => "It was not released before its deadline.",
  notPinged: () => "No ping reached the servers in time.",
  notRenewed: () => "No renewal reached the servers in time.",
  notCopied: () => "No renewal reached the new primary in time.",
  fromOutside: () => "This fault or command was injected, by you or by the story.",
  hasLock: ({ who }) => `${who} holds the lock.`,
  stuck: ({ who }) => `${who} holds the lock and cannot release it. Only the servers can free it.`,
  stuckNoMajority: ({ who }) =>
    `${who} holds the lock and cannot release it. Without a quorum, the servers cannot expire it.`,
  unaware: ({ who }) => `${who} has lost the lock and has not found out yet.`,

  freezes: ({ who, span }) => `${who} is paused for ${span}. It can send nothing.`,
  cutFrom: ({ who, other }) => `A partition separates ${who} from ${other}.`,
  messagesLost: ({ who, other, count }) =>
    count === 1
      ? `A message from ${who} does not reach ${other}.`
      : `${count} messages from ${who} do not reach ${other}.`,
  lossyLeader: ({ who }) => `${who}’s messages are lost.`,
  slowLeader: ({ who, span }) => `${who}’s messages take ${span}.`,
  lateVotes: () => "Votes come back too late: their candidate has already timed out.",
  silence: ({ who, span }) => `${who} hears no leader for ${span}, and asks for votes.`,
  silenceFirst: ({ who, span }) => `${who} hears no leader for ${span}. Its timer fires first.`,
  triesAgain: ({ who, span }) => `${who} has not won after ${span}, and asks again.`,
  asks: ({ who, term }) => `${who} asks for votes. Its last entry is from term ${term}.`,
  votes: ({ who, term }) =>
    `${who} grants its vote: ${term === 0 ? "its own log is empty" : `its own last entry is from term ${term}`}.`,
  wins: ({ who, term, count }) => `With ${count === 1 ? "its own vote" : `${count} votes`}, ${who} leads term ${term}.`,
  hasVotes: ({ who, count }) =>
    count === 1 ? `${who} has only its own vote.` : `${count} servers have voted for ${who}, itself included.`,
  timerLeft: ({ who, span }) => `${who}’s election timer fires next, in ${span}.`,
  appends: ({ who, entry, term }) => `${who} appends ${entry} in term ${term}.`,
  reachesOnly: ({ who, entry, count }) => `${who} ${count === 1 ? "alone has" : "have"} ${entry}. It is not committed.`,
  commits: ({ who, entry }) => `${who} marks ${entry} as committed.`,
  commitsOld: ({ who, entry }) => `${who} marks ${entry} as committed, though it is from an older term.`,
  winsWithout: ({ who, term, entry }) => `${who} wins term ${term} without ${entry}.`,
  winsByNewer: ({ who, term, entry }) =>
    `${who} wins term ${term} without ${entry}: its last entry is from a newer term.`,
  ruleOff: ({ rules }) => `This bug is switched on deliberately: “${rules}”.`,
  spreads: ({ who, entry }) => `${who} gets ${entry} too: a majority has it.`,
  whyLeaderLacks: ({ entry }) => `Why does the new leader lack ${entry}?`,
  mistakes: ({ who }) => `${who} concludes that it has the lock. It does not.`,
  fenceRefuses: ({ who, token, greatest }) => `The storage refuses ${who}’s token ${token}: it has seen ${greatest}.`,
  overwrites: ({ who, other, entry }) => `${who} adopts ${other}’s log, and drops ${entry}.`,
  lastRenewal: ({ who, span }) => `${who}’s lock is valid for ${span} from here. No renewal follows.`,
  lastCopy: ({ who, span }) => `${who}’s lock is valid for ${span} from here. No renewal reaches the new primary.`,
  leaseCounted: ({ span }) => `The lease is valid for ${span} from here. No renewal follows.`,
  grantedOverdue: ({ who }) => `The lock passes to ${who}, whose time has already run out.`,
  leaseRestarted: ({ who, span }) => `The new leader ${who} restarts every lease. This one now has ${span} left.`,
  waiterExpires: ({ who }) => `${who}’s lease expires. It never used the lock.`,
  untilDeadline: ({ who, span }) => `${who}’s lock has ${span} left from here.`,
  deadlinePasses: ({ who }) => `${who}’s deadline passes. Another client may take over.`,
  lastPing: ({ who, span }) => `${who}’s session is valid for ${span} from here. No ping arrives.`,
  sessionExpires: ({ who }) => `${who}’s session expires. Its znode is deleted.`,
  lockExpires: ({ who }) => `${who}’s TTL runs out. It loses the lock.`,
  copyExpires: ({ who }) => `${who}’s lock expires on the new primary.`,
  letsGo: ({ who }) => `${who} releases the lock.`,
  lockGone: ({ who }) => `The servers no longer have ${who}’s lock.`,
  asksForLock: ({ who }) => `${who} asks for the lock.`,
  getsLock: ({ who }) => `${who} gets the lock.`,
  getsAndWrites: ({ who }) => `${who} has the lock now, and writes.`,
  writesOver: ({ who, other }) => `${who}’s write replaces ${other}’s.`,
  wakesAndWrites: ({ who, other }) => `${who} resumes, and overwrites ${other}’s update.`,
  timerEnds: ({ who, span }) => `${who}’s timer fires after ${span}.`,
  diskTakes: ({ who, span }) => `${who} waits ${span} for its disk.`,
  diskPending: ({ who, span }) => `${who} starts a disk write that is still unfinished ${span} later.`,
  travels: ({ who, other, span }) => `${who}’s message to ${other} takes ${span}.`,
};

/** By the type of the trace event. */
const events = {
  woke: (who: string) => `${who}’s timer fires.`,
  booted: (who: string) => `${who} starts.`,
  asked: (who: string) => `${who} is given a command.`,
  wrote: (who: string) => `${who} writes to its disk.`,
  "sync-began": (who: string) => `${who} waits for its disk.`,
  synced: (who: string) => `${who}’s fsync completes.`,
  "entries-shown": (who: string) => `${who} appends to its log.`,
  command: () => "A command is injected.",
};

export const EN = {
  says,
  events,
  sends: (who: string, what: string, to: string) => `${who} sends ${to} “${what}”.`,
  gets: (who: string, what: string, from: string) => `${who} gets “${what}” from ${from}.`,
  buffers: (who: string, what: string, from: string) => `“${what}” from ${from} waits for ${who} to resume.`,
  loses: (from: string, what: string, to: string, why: string) => `“${what}” from ${from} never reaches ${to}: ${why}.`,
  sentence: (clause: string) => `${clause}.`,
  /** Short forms of common rules. The answer's last step gives their values. */
  rules: {
    "one-vote-a-term": "A server has one vote per term, and this one had already voted.",
    "log-up-to-date": "The candidate’s log is behind the voter’s.",
    "leader-lease": "As far as it knew, there still was a leader.",
    "quorum-inactive": "It had not heard from a quorum for a whole election timeout.",
    "higher-term": "It saw a higher term.",
  },
  faults: {
    checking: "Replaying the run without each fault…",
    outside: "An external client took part in this run, so it cannot be replayed without its faults.",
    none: "Replayed without its faults, the run has the same outcome at about this time, perhaps for another reason.",
    needed: (list: string, count: number) =>
      `Replayed without ${count === 1 ? "this fault" : "any one of these faults"}, it does not happen at this time: ${list}.`,
    redundant: (list: string, also: boolean) =>
      `It ${also ? "also " : ""}needs some of these faults, but no single one: ${list}.`,
    incomplete: "The run is too long, or has too many faults, to check them all.",
    at: (fault: string, time: string) => `${fault} (${time})`,
    delay: (who: string, span: string | null, time: string) =>
      `${who}’s request delayed${span === null ? "" : ` by ${span}`} (at ${time})`,
    lostReply: (who: string, time: string) => `a reply to ${who} lost (at ${time})`,
    jump: (who: string, span: string, isForward: boolean, time: string) =>
      `${who}’s clock set ${isForward ? "forward" : "back"} by ${span} (at ${time})`,
    separator: ", ",
  },
  because: (rule: string) => `Because ${rule}.`,
  entry: (label: string) => (label === "" ? "a no-op entry" : `“${label}”`),
  resource: "file",
  counter: "counter",
  leases: "leases",
  /** The owner of a key that belongs to none of the run's clients. */
  stranger: "An unknown owner",
  many: (count: number) => `${count} others`,

  term: (term: number) => `term ${term}`,
  timer: "election timer",
  disk: "disk",
  logsBefore: "logs before",
  logsAfter: "logs after",
  compressed: (span: string) => `${span}, fast-forward`,

  diagram: MESSAGES.en.diagram,
  why: MESSAGES.en.why,
  title: "Space-time diagram",
  hint: "Time runs to the right; a line between lanes is a message. Drag, zoom, click anything to ask why.",
  standIn:
    "Raft stands in for ZooKeeper’s ZAB. The terms, votes and election timers below exist only in this simulation.",
  keys: "← → events · ↑ ↓ along the causes · Enter why · + − zoom · Shift ← → move · 0 whole run",
  back: "Back to the stage",
  play: "Play",
  pause: "Pause",
  zoomIn: "Zoom in",
  zoomOut: "Zoom out",
  whole: "Whole run",
  shortenWaits: "Shorten waits",
  list: "As a list",
  save: "Save…",
  formats: { svg: "Diagram as SVG", png: "Diagram as PNG", jsonl: "Trace as JSON Lines", shiviz: "Trace for ShiViz" },
  masked: "Passwords, and the values of real clients, are masked.",
  legend: "Legend",
  marks: [
    "Bold line: the causal chain",
    "Thin line: a message; red cross: lost",
    "Amber band: leads; dashed: asks for votes",
    "Green outline: thinks it has the lock",
    "Green wedge: the time left on its lease",
    "Red hatching: a stale holder or leader",
    "Violet or grey wedge: election timer",
    "Small box: a log entry, in its term’s colour",
    "Small bar: waits for its disk",
    "Shaded background: a compressed wait",
  ],
  questions: "Questions",
  causes: "Causal chain, oldest first",
  happened: "Events",
  states: "States",
  time: "Time",
  what: "What happened",
  earlier: "Earlier",
  later: "Later",
  working: (percent: number) => `Analysing the run… ${percent} %`,
  failed: "The diagram could not be drawn. The run is unaffected.",
  unchecked: "The run could not be replayed without its faults.",
  unsaved: "The file could not be created.",
  unanswered: "No such event has happened by this point in the run.",
  summary: (from: string, to: string) =>
    `This run is too long to draw in full. Messages, causes and the saved trace cover ${from} to ${to}; the rest is a summary. Click it for details.`,
};
