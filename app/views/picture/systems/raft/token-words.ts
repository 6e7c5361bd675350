import type { LegKind } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { TokenWords } from "../../model/content.ts";
import { PICTURE_MESSAGES } from "../../scene/messages.ts";

/** The words on Raft's own messages. Null for one that carries an entry, or that a client sends or gets. */
export function raftToken(kind: LegKind, lang: Lang): TokenWords | null {
  const messages = PICTURE_MESSAGES[lang].hops;
  switch (kind) {
    case "pre-vote-request":
    case "pre-vote":
      return { look: "pre-vote", glyph: kind === "pre-vote" ? "tick" : null, text: messages[kind] };
    case "vote-request":
    case "vote":
      return { look: "vote", glyph: kind === "vote" ? "tick" : null, text: messages[kind] };
    case "refusal":
      return { look: "refusal", glyph: "cross", text: messages.refusal };
    case "index-request":
    case "index":
    case "check":
      return { look: "cause", glyph: null, text: messages[kind] };
    case "confirmation":
    case "ack":
      return { look: "cause", glyph: "tick", text: "" };
    default:
      return null;
  }
}
