/** What travels in the tour's picture: the writes to the counter, the requests that the log shows, and the votes. */
import type { Lang } from "../../../../i18n/lang.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { comingEntry } from "../../systems/etcd/entry-words.ts";
import { type Hop, legsOf } from "../../model/hops.ts";
import { TOUR_MESSAGES } from "./messages.ts";
import { requestOf, requestWords } from "./requests.ts";

/** Their usual words need no explanation. */
const UNCHANGED: readonly Hop["kind"][] = ["update", "vote-request", "vote"];
const CARRIERS: readonly Hop["kind"][] = ["ask", "forward", "copy"];

export function tourHops(view: Mirror, hops: readonly Hop[], lang: Lang): Hop[] {
  return hops.flatMap((hop): Hop | [] => {
    if (UNCHANGED.includes(hop.kind)) return hop;
    const legs = legsOf(view).filter(({ chain }) => chain === hop.chain);
    const entry = view.etcd?.entries.get(legs.find(({ id }) => id === hop.id)?.entry ?? "");
    const request = requestOf(entry ?? comingEntry(view, legs));
    if (request === null) return [];
    if (hop.kind === "ack") return hop;
    const text = CARRIERS.includes(hop.kind)
      ? requestWords(request, lang).at(-1)
      : hop.kind === "notify" && TOUR_MESSAGES[lang].yourTurn;
    return text ? { ...hop, words: { look: "cause", glyph: null, text } } : [];
  });
}
