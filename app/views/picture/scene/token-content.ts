/** What travels: a token for each hop, with its words and its way. */
import { clientName, type Micros } from "../../../../engine/index.ts";
import { livenessOf } from "../../../shared/view/facts.ts";
import { type Hop, legsOf } from "../model/hops.ts";
import type { TokenWords } from "../model/content.ts";
import { nearestOn, type Path, upTo } from "../marks/geometry.ts";
import { routeOf } from "./hop-routes.ts";
import type { TimeSpan } from "../marks/marks.ts";
import { PICTURE_MESSAGES } from "./messages.ts";
import type { SceneContent } from "../scene-content.ts";

export interface TokenContent extends TokenWords {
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

/** These carry an entry, or go to one receiver. Of any other kind, only one message of a broadcast has words. */
const ALWAYS_WORDED: ReadonlySet<Hop["kind"]> = new Set([
  "ask",
  "forward",
  "propose",
  "copy",
  "apply",
  "discard",
  "answer",
  "reply",
]);

const COPIES_WORDED_UP_TO = 5;

function wordsOf({ view, language, hops, model }: SceneContent, hop: Hop): TokenWords {
  const { kind, call } = hop;
  if (hop.words) return hop.words;
  if (call?.isFailure) return { look: "expiry", glyph: "cross", text: call.text };
  if (call) return { look: kind === "answer" ? "answer" : "cause", glyph: null, text: call.text };
  const legs = legsOf(view).filter(({ chain }) => chain === hop.chain);
  const [first] = legs;
  if (first?.cause?.is === "update") {
    const value = view.lab?.resource?.counter ? first.cause.value : "";
    const text = PICTURE_MESSAGES[language.lang].hops.update(clientName(first.from), value).trim();
    return { look: "cause", glyph: null, text };
  }
  const willBeHeard = ({ stop, to }: Hop): boolean => !stop && "id" in to && livenessOf(to.id)(view) === "running";
  const worded = hops.find((other) => other.chain === hop.chain && other.kind === kind && willBeHeard(other));
  const words = model.tokenOf(hop, legs);
  // The copies of a large cluster would cover each other.
  const isCrowded = kind === "copy" && view.memberIds.length > COPIES_WORDED_UP_TO && worded !== undefined;
  return worded?.id === hop.id || (ALWAYS_WORDED.has(kind) && !isCrowded) ? words : { ...words, text: "" };
}
