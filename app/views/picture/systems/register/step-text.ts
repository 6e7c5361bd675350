/** Words the register's steps, and the messages that travel in them. */
import { type Leg, present, processName } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { Language } from "../../../../i18n/language.ts";
import { shorten } from "../../../../shared/shorten.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { shortChange } from "../../../stage/log/model.ts";
import { RAFT_MESSAGES } from "../../../stage/raft/messages.ts";
import { type Chain, type ChainStep, ofKind, type StepModel } from "../../model/chain.ts";
import { type Hop, indexOfEntry, legsOf } from "../../model/hops.ts";
import type { TokenWords } from "../../model/content.ts";
import { electionText } from "../raft/election-text.ts";
import { READ_MESSAGES, readText } from "../raft/read-text.ts";
import { catchUpText, replicationText } from "../raft/step-text.ts";
import { raftToken } from "../raft/token-words.ts";
import { REGISTER_MESSAGES } from "./messages.ts";

/** A value may have 64 characters, and a token or a step has room for this many. */
export const VALUE_SHOWN = 12;

export function registerSteps(chain: Chain, view: Mirror, language: Language): StepModel[] {
  const textOf = chain.kind === "election" ? campaignText : chain.kind === "catch-up" ? catchUpText : requestText;
  return chain.steps.map((step) => ({ ...step, text: textOf(step, chain, view, language) }));
}

function campaignText(step: ChainStep, chain: Chain, whole: Mirror, language: Language): string {
  const { name, state } = step;
  const view = { ...whole, candidacies: rivalsOf(chain, whole) };
  const messages = REGISTER_MESSAGES[language.lang];
  const isInVain = state === "stuck" || state === "failed";
  if (name === "cause") return electionText({ name: "silence", state }, chain, view, language);
  if (name === "silence") return electionText({ name: "timer", state }, chain, view, language);
  if (name === "timer" && !isInVain) return messages.preVotes(chain.legs[0]?.from ?? null);
  if (name === "campaigns" && state === "to-come" && chain.steps.some((one) => one.name === "timer"))
    return messages.realVotes;
  if (name === "votes" && isInVain && view.status.leader !== null) return messages.noMajority;
  return electionText(step, chain, view, language);
}

/** The candidacies for a campaign's term, without those that had ended before it began or that no timer started. */
function rivalsOf({ legs: [first] }: Chain, view: Mirror): Mirror["candidacies"] {
  if (first?.cause?.is !== "campaign") return [];
  const { term } = first.cause;
  const transfer = legsOf(view).find(
    ({ cause }) => cause?.is === "campaign" && cause.term === term && cause.isTransfer,
  );
  return view.candidacies.filter(
    (one) => one.term === term && (one.to ?? Infinity) >= first.start && one.candidate !== transfer?.from,
  );
}

function requestText(step: ChainStep, chain: Chain, _view: Mirror, { lang }: Language): string {
  const { name, state } = step;
  const messages = REGISTER_MESSAGES[lang];
  const { from, to, text = "", cause } = present(chain.legs[0], "a chain has a leg");
  const isInVain = state === "stuck" || state === "failed";
  if (state === "failed" && ofKind(chain.legs, "refusal").length > 0) return messages.refuses(to, processName(from));
  const waiting = ofKind(chain.legs, "ask", "forward", "read").find(({ stop }) => stop?.why === "waiting");
  if (waiting && state === "stuck" && (name === "asks" || name === "reads")) return messages.waitsAt(waiting.to);
  if (chain.kind === "read") return readText(step, chain, processName, lang);
  if (name === "answers") return isInVain ? READ_MESSAGES[lang].answerStuck : READ_MESSAGES[lang].answers(to);
  if (name === "asks" && cause?.is === "membership") return messages.changes(from, cause.change);
  if (name === "asks" && !isInVain) return messages.writes(processName(from), shorten(text, VALUE_SHOWN));
  return replicationText(step, chain, processName, lang) ?? "";
}

export function registerToken(lang: Lang, { id, kind, stop }: Hop, legs: readonly Leg[]): TokenWords {
  const messages = REGISTER_MESSAGES[lang];
  const { cause, text: value = "" } = legs[0] ?? {};
  const { text = "", entry = "" } = legs.find((leg) => leg.id === id) ?? {};
  const glyph = stop?.why === "held" ? "pause" : null;
  const tile = (words: string): TokenWords => ({ look: "cause", glyph, text: shorten(words, VALUE_SHOWN) });
  const own = raftToken(kind, lang);
  if (own !== null) return own;
  if (kind === "mismatch") return { look: "refusal", glyph: "cross", text: messages.mismatch };
  if (kind === "read") return tile(messages.read);
  if (kind === "answer")
    return { ...tile(cause?.is === "read" ? text || (messages.unset.at(-1) ?? "") : messages.done), look: "answer" };
  // The entries that follow a snapshot belong to the same chain.
  if (cause?.is === "catch-up" && cause.isSnapshot && entry === legs[0]?.entry)
    return { ...tile(messages.snapshot), glyph: glyph ?? "snapshot" };
  if (cause?.is === "catch-up") return tile(messages.upTo(indexOfEntry(entry)));
  if (cause?.is === "membership") return tile(shortChange(cause.change));
  return tile(cause?.is === "campaign" ? RAFT_MESSAGES[lang].noOp : value);
}
