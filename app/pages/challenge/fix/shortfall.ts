/** Words why a repair does not get the work done, for the board and for marking. */
import type { Shortfall } from "../../../../engine/api/challenge.ts";
import { clientName, type Micros, SECOND } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { CHALLENGE_MESSAGES } from "../messages.ts";

export function shortfallText(shortfall: Shortfall, lang: Lang): string {
  const { shortfalls, longTtl } = CHALLENGE_MESSAGES[lang];
  if (shortfall.why !== "long-ttl") return shortfalls[shortfall.why](clientName(shortfall.client ?? ""));
  return longTtl(durationText(shortfall.ttl, lang), durationText(shortfall.ttlMax, lang));
}

/** "5000 s" looks like the 5000 that was meant, and "1 hour 23 minutes 20 seconds" does not. */
function durationText(time: Micros, lang: Lang): string {
  const all = Math.ceil(time / SECOND);
  const parts = {
    day: Math.floor(all / 86_400),
    hour: Math.floor(all / 3_600) % 24,
    minute: Math.floor(all / 60) % 60,
    second: all % 60,
  };
  return Object.entries(parts)
    .filter(([, count]) => count > 0)
    .map(([unit, count]) => count.toLocaleString(lang, { style: "unit", unit, unitDisplay: "long" }))
    .join(lang === "en" ? " " : "");
}
