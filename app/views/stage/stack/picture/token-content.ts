/** What travels: a token for each hop, with its words and its way. */
import { clientName, type Leg, type Micros, present } from "../../../../../engine/index.ts";
import { livenessOf } from "../../../../shared/view/facts.ts";
import { keyName } from "../entry-text.ts";
import { type Hop, legsOf } from "../hops.ts";
import { namingOf } from "../naming.ts";
import { isDeletion, keysOf, writeChain } from "../write-chain.ts";
import { comingEntry, entryWords } from "./entry-words.ts";
import { nearestOn, type Path, upTo } from "./geometry.ts";
import type { GlyphName } from "./glyphs.ts";
import { routeOf } from "./hop-routes.ts";
import type { TimeSpan } from "./marks.ts";
import { PICTURE_MESSAGES } from "./messages.ts";
import type { SceneContent } from "./scene-content.ts";

interface Words {
  readonly look: "cause" | "answer" | "expiry" | "vote" | "pre-vote" | "refusal";
  readonly glyph: GlyphName | null;
  readonly text: string;
}

export interface TokenContent extends Words {
  readonly id: number;
  readonly kind: Hop["kind"];
  /** Null for a token that has come to rest. */
  readonly span: TimeSpan | null;
  /** From the middle of its source to that of its target, or to where it is stopped. */
  readonly path: Path;
  /** The part of its journey's time after which it stops, from 0 to 1. */
  readonly reach: number;
}

/** A token stops this far before a break, so that both can be seen. */
const BEFORE_BREAK = 22;

export function tokenContents(scene: SceneContent): TokenContent[] {
  return scene.hops.flatMap((hop): TokenContent | [] => {
    const route = routeOf(scene, hop);
    if (route === null) return [];
    const { id, kind, start, stop } = hop;
    const { path, breakAt } = route;
    // A beat takes no simulated time, so the playback clock spends one microsecond on it.
    const end: Micros = Math.max(hop.end, start + 1);
    const token = { id, kind, path, reach: 1, ...wordsOf(scene, hop) };
    if (stop === undefined) return { ...token, span: { from: start, to: end } };
    const span = scene.view.at < stop.at ? { from: start, to: stop.at } : null;
    if (breakAt === undefined)
      return { ...token, span, reach: hop.end > start ? (stop.at - start) / (end - start) : 0 };
    const toBreak = Math.max(0, nearestOn(path, breakAt).length - (stop.why === "lost" ? 0 : BEFORE_BREAK));
    return { ...token, span, path: upTo(path, toBreak) };
  });
}

function wordsOf(scene: SceneContent, hop: Hop): Words {
  const { view, language, hops, store } = scene;
  const messages = PICTURE_MESSAGES[language.lang].hops;
  const { kind, call } = hop;
  if (call?.isFailure) return { look: "expiry", glyph: "cross", text: call.text };
  if (call) return { look: kind === "answer" ? "answer" : "cause", glyph: null, text: call.text };
  const legs = legsOf(view).filter(({ chain }) => chain === hop.chain);
  // Only one message of a broadcast has words.
  const willBeHeard = ({ stop, to }: Hop): boolean => !stop && "id" in to && livenessOf(to.id)(view) === "running";
  const isFirst =
    hops.find((other) => other.chain === hop.chain && other.kind === kind && willBeHeard(other))?.id === hop.id;
  const isFirstInQueue = "id" in hop.to && view.lab?.queue[0]?.client === hop.to.id;
  const said = (text: string): string => (isFirst ? text : "");
  switch (kind) {
    case "pre-vote-request":
    case "pre-vote":
      return { look: "pre-vote", glyph: kind === "pre-vote" ? "tick" : null, text: said(messages[kind]) };
    case "vote-request":
    case "vote":
      return { look: "vote", glyph: kind === "vote" ? "tick" : null, text: said(messages[kind]) };
    case "refusal":
      return { look: "refusal", glyph: "cross", text: said(messages.refusal) };
    case "index-request":
    case "index":
    case "check":
      return { look: "cause", glyph: null, text: said(messages[kind]) };
    case "confirmation":
    case "ack":
      return { look: "cause", glyph: "tick", text: "" };
    case "read":
      return { look: "cause", glyph: null, text: said(store.form === "queue" ? messages.whoIsFirst : messages.read) };
    case "answer":
      if (view.lab === null) return { look: "cause", glyph: null, text: messages.answer };
      return { look: "cause", glyph: "key", text: store.form === "queue" && isFirstInQueue ? messages.youAre : "" };
    case "update": {
      const { cause, from } = present(legs[0], "a hop has a leg");
      const value = cause?.is === "update" && view.lab?.resource?.counter ? cause.value : "";
      return { look: "cause", glyph: null, text: messages.update(clientName(from), value).trim() };
    }
    case "unblock":
      return { look: "cause", glyph: null, text: said(messages.unblock) };
    case "notify":
      return { look: "cause", glyph: null, text: said(newsOf(scene, legs)) };
    default:
      return tileOf(scene, hop, legs);
  }
}

function newsOf({ view, language }: SceneContent, legs: readonly Leg[]): string {
  const messages = PICTURE_MESSAGES[language.lang].hops;
  const { entry } = writeChain(view, legs);
  if (entry === undefined || !isDeletion(legs)) return messages.changed;
  return messages.gone(keyName({ ...entry, keys: keysOf(view, legs, entry) }, namingOf(view, language.lang)));
}

/** An entry's tile has the words of its cell, also before the entry exists. */
function tileOf({ view, language }: SceneContent, { id }: Hop, legs: readonly Leg[]): Words {
  const cause = legs[0]?.cause;
  const look = cause?.is === "expiry" ? "expiry" : "cause";
  const entry = view.etcd?.entries.get(legs.find((leg) => leg.id === id)?.entry ?? "") ?? comingEntry(view, legs);
  const words = entry && entryWords(entry, namingOf(view, language.lang));
  if (words) return { look, glyph: words.glyph, text: `${words.verb.at(-1)} ${words.name}` };
  if (cause?.is === "catch-up") return { look, glyph: cause.isSnapshot ? "disk" : "key", text: "" };
  return { look, glyph: "crown", text: PICTURE_MESSAGES[language.lang].verbs.noOp.join("") };
}
