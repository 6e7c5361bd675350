/** What travels: a token for each hop, with its words and its place at any time. */
import type { Leg, Micros } from "../../../../../engine/index.ts";
import { livenessOf } from "../../../../shared/view/facts.ts";
import { keyName } from "../entry-text.ts";
import { type Hop, legsOf } from "../hops.ts";
import { namingOf } from "../naming.ts";
import { isDeletion, keysOf, writeChain } from "../write-chain.ts";
import { comingEntry, entryWords } from "./entry-words.ts";
import { along, clamp, lengthOf, nearestOn, type Point } from "./geometry.ts";
import type { GlyphName } from "./glyphs.ts";
import { routeOf } from "./hop-routes.ts";
import type { TimeSpan } from "./marks.ts";
import { PICTURE_MESSAGES } from "./messages.ts";
import type { SceneContent } from "./scene-content.ts";

interface Words {
  readonly look: "cause" | "expiry" | "vote" | "pre-vote" | "refusal";
  readonly glyph: GlyphName | null;
  readonly text: string;
}

export interface TokenContent extends Words {
  readonly id: number;
  readonly kind: Hop["kind"];
  /** Null for a token that has come to rest. */
  readonly span: TimeSpan | null;
  /** @param part of the span, from 0 to 1 */
  readonly pointAt: (part: number) => Point;
}

/** A token stops this far before a break, so that both can be seen. */
const BEFORE_BREAK = 22;

const eased = (part: number): number => (1 - Math.cos(Math.PI * clamp(part, 0, 1))) / 2;

/** Where a token is at a time. */
export function placeOf({ span, pointAt }: TokenContent, at: number): Point {
  return pointAt(span === null ? 1 : clamp((at - span.from) / (span.to - span.from), 0, 1));
}

export function tokenContents(scene: SceneContent): TokenContent[] {
  return scene.hops.flatMap((hop): TokenContent | [] => {
    const route = routeOf(scene, hop);
    if (route === null) return [];
    const { id, kind, start, stop } = hop;
    const { path, breakAt } = route;
    // A beat takes no simulated time, so the playback clock spends one microsecond on it.
    const end: Micros = Math.max(hop.end, start + 1);
    const length = lengthOf(path);
    const token = { id, kind, ...wordsOf(scene, hop) };
    if (stop === undefined)
      return { ...token, span: { from: start, to: end }, pointAt: (part) => along(path, length * eased(part)) };
    const span = scene.view.at < stop.at ? { from: start, to: stop.at } : null;
    if (breakAt === undefined) {
      const reached = hop.end > start ? (stop.at - start) / (end - start) : 0;
      return { ...token, span, pointAt: (part) => along(path, length * eased(part * reached)) };
    }
    const toBreak = Math.max(0, nearestOn(path, breakAt).length - (stop.why === "lost" ? 0 : BEFORE_BREAK));
    return { ...token, span, pointAt: (part) => along(path, toBreak * eased(part)) };
  });
}

function wordsOf(scene: SceneContent, hop: Hop): Words {
  const { view, language, hops, store } = scene;
  const messages = PICTURE_MESSAGES[language.lang].hops;
  const { kind } = hop;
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
