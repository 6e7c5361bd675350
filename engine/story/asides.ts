/** Chooses the events that a story narrates after a user's action, and turns them into scenes (asides). */
import type { Micros } from "../base/units.ts";
import { isFault, type RunScene } from "../trace/view.ts";
import { always, violatedAt } from "./claims.ts";
import { not } from "./facts.ts";
import { isPartOfSiteEvent } from "./narrator/faults.ts";
import { HANDOVER, stopsByItself } from "./narrator/locks.ts";
import { narrate, type NarratedName } from "./narrator/narrate.ts";
import type { Aside } from "./aside.ts";
import { type RecordedAction, type Replay, valueAt } from "./replay.ts";
import { hasSingleLock, serverStatus } from "./status.ts";
import type { Localized } from "./story.ts";

/** Playback time for a vote. */
const VOTE_SECONDS = 9;
const HAS_LEADER = not({ is: "leaderless" });

const CAMPAIGNS: readonly string[] = [
  "election-started",
  "pre-election-started",
  "asks-again",
] satisfies NarratedName[];
const ACQUISITIONS = ["lock-taken", "lock-overlap", "lock-believed"] as const;
const OF_LOCK: readonly string[] = [
  ...ACQUISITIONS,
  "lock-expired",
  "lock-gone",
  "lock-kept",
  "lock-let-go",
  "update-lost",
  "resource-refuses",
  "counter-stale",
  "counter-refused",
] satisfies NarratedName[];
const OF_REQUESTS = /^(?:write-(?:done|unknown)|call-(?:told|told-else|refused|lost|given-up)|lease-expired)$/;

/** The replay, with the scenes from which `layOut` chooses once a user has acted. */
export function withAsides(replay: Replay): Replay {
  if (replay.userActions.length === 0) return replay;
  const { events } = replay.account;
  const ofLock = hasSingleLock(replay) ? events.filter((event) => changesLock(event, replay)) : [];
  const ofRequests = events.filter(({ what }) => OF_REQUESTS.test(what));
  const asides = {
    ofActions: replay.userActions.map((action) => asidesOf(action, replay)),
    ofLock: ofLock.flatMap((event) => asideOf(withoutIdleToken(event, replay), replay, "lock") ?? []),
    ofRequests: ofRequests.flatMap((event) => {
      const aside = asideOf(onceShown(event, replay), replay, "servers");
      // An answer is read in the console, which a small picture shows only in place of the logs.
      return aside === null
        ? []
        : { ...aside, ...(/^call-(?:told|refused)/.test(event.what) && { dimsRaft: true as const }) };
    }),
  };
  return { ...replay, asides };
}

/** Null if something else in the same instant has already made the text false. */
function asideOf(event: RunScene, replay: Replay, show: Aside["show"], byUser = false): Aside | null {
  const { title, text = ["", ""] as const, claims: facts = [], printed } = narrate(event, replay.account, byUser) ?? {};
  const [{ at }, claims] = [event, [...facts, ...(printed ? [printed] : [])].map((fact) => always(fact))];
  if (title === undefined || violatedAt(claims, replay, { from: at, to: at }) !== null) return null;
  return { at, title, text, claims, show };
}

/** Only the last essential explains tokens, so a token is named only in a run that checks it. */
function withoutIdleToken(event: RunScene, { fenced }: Replay): RunScene {
  const isIdle = event.what === "lock-taken" && !valueAt(fenced, event.at);
  return isIdle ? { ...event, figures: { ...event.figures, token: null } } : event;
}

/** An answer is narrated when the console has printed it. */
function onceShown(event: RunScene, { store }: Replay): RunScene {
  const line = store?.lines.find(({ at, stream }) => at >= event.at && stream.startsWith("std"));
  return event.what.startsWith("call-") && line !== undefined ? { ...event, at: line.at } : event;
}

function changesLock(event: RunScene, { account, userActions }: Replay): boolean {
  const { what, at } = event;
  if (isPartOfSiteEvent(event, account)) return false;
  // The story's own crash still happens, and would otherwise seem to follow from the user's action.
  if (what === "crashed" || what === "site-lost") return userActions.every((action) => action.at !== at);
  if (what === "lock-let-go") return stopsByItself(event, account);
  if (what !== "lock-expired") return OF_LOCK.includes(what);
  // The next client's scene says that the lease has expired.
  return !account.events.some((next) => next.what === "lock-taken" && at <= next.at && next.at <= at + HANDOVER);
}

/** The action itself, and then the election or failover that follows it. */
function asidesOf({ at, command }: RecordedAction, replay: Replay): Aside[] {
  const { account } = replay;
  const event = account.events.find((one) => one.at === at && isFault(one) && !isPartOfSiteEvent(one, account));
  const isAtClient = event !== undefined && replay.programs.some(({ id }) => id === event.process);
  const ofClient = isAtClient && asideOf(event, replay, "lock", true);
  if (ofClient) return [ofClient];
  const title = (event && narrate(event, account, true)?.title) ?? unlistedTitle(command);
  return [{ ...serverStatus(replay, at), title }, ...recovery(replay, at)];
}

/** The account has no events of a process that is neither a server nor a client, such as a sentinel. */
function unlistedTitle(command: RecordedAction["command"]): Localized {
  if (command.type === "crash") return [`You crashed ${command.process}.`, `你让 ${command.process} 宕机了。`];
  if (command.type === "restart") return [`You restarted ${command.process}.`, `你重启了 ${command.process}。`];
  return ["You changed the run.", "你改变了这次运行。"];
}

/** The campaign that is won, and its result. Campaigns that fail before it are fast-forwarded. */
function recovery(replay: Replay, from: Micros): Aside[] {
  const { events, spans } = replay.account;
  const next = spans.find(({ kind, to }) => (kind === "leader" || kind === "primary") && (to === null || to > from));
  const won = events.find(({ what, event }) => what.startsWith("became-") && event === next?.began);
  const result =
    won !== undefined && won.at > from && asideOf(won, replay, next?.kind === "leader" ? "servers" : "lock");
  if (!result) return [];
  const own = events.filter(
    ({ what, process, at }) => CAMPAIGNS.includes(what) && process === won.process && from < at && at < won.at,
  );
  // With pre-vote, an election begins one round earlier.
  const asked = own.at(own.at(-2)?.what === "pre-election-started" ? -2 : -1);
  const asks = asked && asideOf(asked, replay, "servers");
  return asks ? [{ ...asks, pace: [{ to: HAS_LEADER, seconds: VOTE_SECONDS }] }, result] : [result];
}
