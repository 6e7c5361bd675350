import { lostSitesAt, nameIn, spansAt } from "../../../../engine/index.ts";
import type { Replay } from "../../../../engine/api/replay.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { type Band, bandsOf } from "../../stage/timeline/bar-bands.ts";
import { LANE_MESSAGES } from "../../stage/timeline/messages.ts";
import { openBandsEnd } from "../timeline/program-lanes.ts";

const FAULTS = ["down", "paused", "isolated", "partitioned"] as const;

/** A story without a lock or a lease would leave the upper band empty, so there it shows the faults. */
export function storyBands(replay: Replay, lang: Lang): readonly Band[][] {
  const { account } = replay;
  const endsAt = openBandsEnd(replay);
  const [holders, leaders] = bandsOf(account, endsAt, lang);
  if (holders.length > 0) return [holders, leaders];
  const spans = account.spans.filter(({ kind }) => FAULTS.some((fault) => fault === kind));
  const changes = [...new Set(spans.flatMap(({ from, to }) => [from, to ?? endsAt]))].sort((a, b) => a - b);
  const faults = changes.flatMap((from, i): Band | [] => {
    const lost = lostSitesAt(account, from).map(({ name }) => name);
    const ofProcesses = FAULTS.flatMap((kind) => {
      const names = spansAt({ spans }, from, kind).flatMap(({ process, site = "" }) =>
        lost.includes(site) ? [] : nameIn(account, process, "short"),
      );
      return names.length > 0 ? `${names.join(", ")} ${LANE_MESSAGES[lang].states[kind]}` : [];
    });
    const texts = [...lost.map(LANE_MESSAGES[lang].siteLost), ...ofProcesses];
    return texts.length > 0 ? { from, to: changes[i + 1] ?? from, look: "stale", wordings: [texts.join(" · ")] } : [];
  });
  return [faults, leaders];
}
