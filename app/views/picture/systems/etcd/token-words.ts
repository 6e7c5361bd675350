/** The words on etcd's messages. */
import type { Leg } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { isDeletion } from "../../model/chain.ts";
import type { Hop } from "../../model/hops.ts";
import type { TokenWords } from "../../model/content.ts";
import { FAULT_WORDS } from "../../scene/fault-messages.ts";
import { PICTURE_MESSAGES } from "../../scene/messages.ts";
import { raftToken } from "../raft/token-words.ts";
import { keyName } from "./entry-text.ts";
import { comingEntry, entryWords } from "./entry-words.ts";
import { namingOf } from "./naming.ts";
import { formOf } from "./store-content.ts";
import { keysOf, writeChain } from "./write-chain.ts";

export function tokenWords(view: Mirror, lang: Lang, hop: Hop, legs: readonly Leg[]): TokenWords {
  const messages = PICTURE_MESSAGES[lang].hops;
  const { kind } = hop;
  const isQueue = view.lab !== null && formOf(view, view.lab) === "queue";
  const isFirstInQueue = "id" in hop.to && view.lab?.queue[0]?.client === hop.to.id;
  switch (kind) {
    case "read":
      return { look: "cause", glyph: null, text: isQueue ? messages.whoIsFirst : messages.read };
    case "answer":
      if (view.lab === null) return { look: "cause", glyph: null, text: messages.answer };
      return { look: "cause", glyph: "key", text: isQueue && isFirstInQueue ? messages.youAreFirst : "" };
    case "unblock":
      return { look: "cause", glyph: null, text: messages.unblock };
    case "notify":
      return { look: "cause", glyph: null, text: newsOf(view, lang, legs) };
    default:
      return raftToken(kind, lang) ?? tileOf(view, lang, hop, legs);
  }
}

function newsOf(view: Mirror, lang: Lang, legs: readonly Leg[]): string {
  const messages = PICTURE_MESSAGES[lang].hops;
  const { entry } = writeChain(view, legs);
  if (entry === undefined || !isDeletion(legs)) return messages.changed;
  return messages.gone(keyName({ ...entry, keys: keysOf(view, legs, entry) }, namingOf(view, lang)));
}

/** An entry's tile has the words of its cell, also before the entry exists. */
function tileOf(view: Mirror, lang: Lang, { id }: Hop, legs: readonly Leg[]): TokenWords {
  const cause = legs[0]?.cause;
  const look = cause?.is === "expiry" ? "expiry" : "cause";
  const carried = legs.find((leg) => leg.id === id)?.entry;
  // The entries that follow a snapshot belong to the same chain.
  if (cause?.is === "catch-up" && cause.isSnapshot && carried === legs[0]?.entry)
    return { look, glyph: "snapshot", text: FAULT_WORDS[lang].snapshot };
  const entry = view.etcd?.entries.get(carried ?? "") ?? comingEntry(view, legs);
  const words = entry && entryWords(entry, namingOf(view, lang));
  if (words) return { look, glyph: words.glyph, text: `${words.verb.at(-1)} ${words.name}` };
  if (cause?.is === "catch-up") return { look, glyph: "key", text: "" };
  return { look, glyph: "crown", text: PICTURE_MESSAGES[lang].verbs.noOp.join("") };
}
