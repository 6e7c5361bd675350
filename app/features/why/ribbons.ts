/** Places the account's bands on the chart's lanes, for the diagram, its overview and its tables. */
import type { Chart } from "../../../engine/api/explain.ts";
import type { ProcessId } from "../../../engine/index.ts";
import type { Lang } from "../../i18n/lang.ts";
import type { LaneBand } from "../../shared/draw/lanes.ts";
import { fileBands, processBands } from "../../views/stage/timeline/bands.ts";
import { LANE_MESSAGES } from "../../views/stage/timeline/messages.ts";

export interface Ribbon extends LaneBand {
  readonly lane: number;
  readonly began: number;
}

export function ribbonsOf({ account, lanes, endsAt }: Chart, lang: Lang): Ribbon[] {
  // The diagram gives leases a lane of their own, and draws what the servers have granted as wedges.
  const source = { account: { ...account, holds: [] }, end: endsAt, messages: LANE_MESSAGES[lang] };
  const leases = account.holds.flatMap(({ isLease, identity, from, to, event }): LaneBand[] =>
    isLease
      ? [{ kind: "holder", from, to: to ?? endsAt, began: event, label: `${source.messages.lease} ${identity}` }]
      : [],
  );
  return lanes
    .flatMap(({ id, kind }, lane) => {
      const bands =
        kind === "leases" ? leases : kind === "resource" ? fileBands(source) : processBands(source, id as ProcessId);
      return bands.map((band) => ({ began: 0, ...band, lane }));
    })
    .sort((a, b) => a.from - b.from);
}
