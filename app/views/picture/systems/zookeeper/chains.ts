/** The one cause that ZooKeeper's picture explains at a moment, its steps in words, and the words on its messages. */
import { byChain, clientName, type Leg, type Micros, present, SECOND } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { Language } from "../../../../i18n/language.ts";
import { lastActionAt } from "../../../../shared/view/last-action.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import {
  type Chain,
  type ChainStep,
  isApplied,
  ofKind,
  type StepModel,
  stepsOf,
  wakingLegs,
} from "../../model/chain.ts";
import { letterOf } from "../../model/client-model.ts";
import { type Hop, legsOf } from "../../model/hops.ts";
import type { TokenWords } from "../../model/content.ts";
import { FAULT_WORDS } from "../../scene/fault-messages.ts";
import { PICTURE_MESSAGES } from "../../scene/messages.ts";
import { chooseChain, hasChangedLeader } from "../raft/choose-chain.ts";
import { catchUpText, replicationText } from "../raft/step-text.ts";
import { loggedWriteChain } from "../raft/write-chain.ts";
import {
  isOfOldZnodes,
  LOCKS_PATH,
  type Meaning,
  meaningOfChain,
  verbIn,
  znodesIn,
  zooKeeperOf,
  zooKeeperWords,
} from "./entries.ts";
import { ZOOKEEPER_MESSAGES } from "./messages.ts";

/** A client tries another server at least once a second. */
const RECONNECTING: Micros = 3 * SECOND;

export function zooKeeperChain(view: Mirror, isStepping: boolean): Chain | null {
  const chosen = chooseChain(view, {
    writeOf: (legs) => znodeChain(view, legs),
    isNotable: (write) => isNotable(view, write, isStepping),
    typed: null,
  });
  // A reconnect that is stuck in a log would hide the explanation of the outage for as long as that lasts.
  const chain = chosen && isConnecting(chosen) ? null : chosen;
  const { at, status } = view;
  const isNew =
    status.leader !== null &&
    hasChangedLeader(view) &&
    at < status.since + RECONNECTING &&
    lastActionAt(view) < status.since;
  const election = chain?.kind === "election" ? chain : null;
  if (hasMovedOn(view, isStepping)) return election === null ? chain : null;
  const isReconnecting = isNew && !areConnected(view);
  // If a follower's catching up came between, the new leader would be announced twice.
  const goesOn = isReconnecting && (chain === null || chain.kind === "catch-up");
  if (election === null && !goesOn) return chain;
  const progress = [
    ["silence", true],
    ["votes", status.leader !== null],
    ["leads", areConnected(view)],
  ] as const;
  return {
    id: election?.id ?? 0,
    kind: "election",
    steps: stepsOf(progress, () => "now"),
    legs: election?.legs ?? [],
    entry: undefined,
  };
}

/** Whether the lock has changed hands, or a write has had its steps, since the leader was elected. The election is then no longer news. */
function hasMovedOn(view: Mirror, isStepping: boolean): boolean {
  const { leader, since } = view.status;
  if (leader === null) return false;
  if (view.lab?.held.some(({ from, to }) => (to ?? from) > since)) return true;
  return byChain(legsOf(view)).some((legs) => {
    const [first] = legs;
    if (ofKind(legs, "apply").some(({ start }) => start > since)) return true;
    if (first?.cause?.is !== "write" || first.start <= since) return false;
    const write = znodeChain(view, legs);
    return isNotable(view, write, isStepping) && !isConnecting(write);
  });
}

/** A change of leader drops every client, whether or not that has noticed. */
function areConnected(view: Mirror): boolean {
  const { lab, status } = view;
  const active =
    lab?.clients.filter(
      ({ liveness, threads }) => liveness === "running" && (lab.isEndless || threads.some(({ step }) => step !== null)),
    ) ?? [];
  return active.every(({ id }) => (zooKeeperOf(view).libraries.get(id)?.connectedAt ?? -1) >= status.since);
}

function znodeChain(view: Mirror, legs: readonly Leg[]): Chain {
  const { entries } = zooKeeperOf(view);
  const { entry: id = "" } = present(legs[0], "a chain has a leg");
  const entry = entries.get(id);
  const watched = view.lab?.queue.map(({ watches }) => watches) ?? [];
  const mayWake = znodesIn(meaningOfChain(view, legs)).some((path) => watched.includes(path) || watched.includes("*"));
  const wakesAnybody = entry && isApplied(entry) ? entry.isWatched : mayWake;
  return loggedWriteChain(view, {
    legs,
    entry,
    isInVain: false,
    wakesAnybody,
    isAwaited: !isAbandoned(view, legs),
  });
}

/** Whether the client has lost its connection since it sent the request. */
function isAbandoned(view: Mirror, legs: readonly Leg[]): boolean {
  const { from, start } = present(legs[0], "a chain has a leg");
  return (zooKeeperOf(view).libraries.get(from)?.disconnectedAt ?? -1) >= start;
}

const isConnecting = ({ legs: [first] }: Pick<Chain, "legs">): boolean =>
  first?.cause?.is === "write" && first.cause.action === "grant";

/** Connecting, making the parent znode and queueing again are routine. */
function isNotable(view: Mirror, { legs, entry }: Chain, isStepping: boolean): boolean {
  const cause = legs[0]?.cause;
  if (isConnecting({ legs })) return false;
  if (!view.status.hasQuorum && isAbandoned(view, legs)) return false;
  if (isStepping || entry?.stage === "lost") return true;
  return znodesIn(meaningOfChain(view, legs)).length > 0 && !(cause?.is === "write" && cause.isRejoin);
}

export function zooKeeperSteps(chain: Chain, view: Mirror, language: Language): StepModel[] {
  const textOf = chain.kind === "election" ? electionText : chain.kind === "catch-up" ? catchUpText : writeText;
  return chain.steps.map((step) => ({ ...step, text: textOf(step, chain, view, language) }));
}

function electionText({ name }: ChainStep, _chain: Chain, { status }: Mirror, { lang }: Language): string {
  const { gone, looks, elects, reconnect } = ZOOKEEPER_MESSAGES[lang];
  if (name === "votes") return status.leader === null ? looks : elects(status.leader);
  return name === "silence" ? gone : reconnect;
}

function writeText(step: ChainStep, chain: Chain, view: Mirror, { lang }: Language): string {
  const messages = ZOOKEEPER_MESSAGES[lang];
  const meaning = meaningOfChain(view, chain.legs);
  const shared = replicationText(step, chain, clientName, lang);
  if (shared !== null) return shared;
  const isOld = isOfOldZnodes(view, meaning);
  if (step.name === "asks") return messages.expires(letterOf(meaning.owner), isOld);
  if (step.name === "changes") return changeText(meaning, isOld, lang);
  if (step.state === "stuck") return messages.unheard;
  const [woken, ...others] = new Set(wakingLegs(chain.legs).map(({ to }) => to));
  if (woken === undefined) return messages.nextFires;
  return others.length === 0 ? messages.fires(clientName(woken)) : messages.manyFire(others.length + 1);
}

function changeText(meaning: Meaning, isOld: boolean, lang: Lang): string {
  const { changes } = ZOOKEEPER_MESSAGES[lang];
  const verb = verbIn(meaning);
  const who = letterOf(meaning.owner);
  if (verb === "create" && meaning.keys.includes(LOCKS_PATH)) return changes.parent(LOCKS_PATH);
  if (meaning.hasFailed || verb === "renew") return changes.none;
  if (verb.startsWith("create")) return changes.created(who);
  if (verb === "open") return changes.opened(who);
  return meaning.keys.length > 0 ? changes.deleted(who, isOld) : changes.ended(who);
}

export function zooKeeperToken(view: Mirror, lang: Lang, { id, kind }: Hop, legs: readonly Leg[]): TokenWords {
  const { text = "", to } = legs.find((leg) => leg.id === id) ?? {};
  const cause = legs[0]?.cause?.is;
  if (cause === "campaign")
    return { look: "vote", glyph: ["vote", "pre-vote", "ack"].includes(kind) ? "tick" : null, text: "" };
  if (kind === "ack") return { look: "cause", glyph: "tick", text: "" };
  if (kind === "notify" || kind === "read") return { look: "cause", glyph: null, text };
  if (legs[0]?.id === id && legs[0].cause?.is === "catch-up" && legs[0].cause.isSnapshot)
    return { look: "cause", glyph: "snapshot", text: FAULT_WORDS[lang].snapshot };
  if (kind === "answer" || cause === "catch-up") {
    const isFirst = view.lab?.queue[0]?.client === to;
    return { look: "cause", glyph: "key", text: isFirst ? PICTURE_MESSAGES[lang].hops.youAreFirst : "" };
  }
  const { verb, glyph, name } = zooKeeperWords(meaningOfChain(view, legs), lang);
  return { look: cause === "expiry" ? "expiry" : "cause", glyph, text: `${verb[0]} ${name}` };
}
