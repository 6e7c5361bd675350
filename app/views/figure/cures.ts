import type { Localized } from "../../../engine/api/replay.ts";
import type { IncidentId, StagedIncident, StagedRun } from "../../../engine/api/staged-incidents.ts";
import type { Lang } from "../../i18n/lang.ts";
import { inLang } from "../../i18n/messages.ts";

/** The number of members, by site. */
export const sizesOf = ({ config }: StagedRun): string =>
  (config.topology?.sites ?? [config]).map(({ members }) => members).join("+");

/** It names the button that plays the cure, and the cure's run in a figure. */
export function cureLabel({ id, runs }: StagedIncident, lang: Lang): string {
  const sizes = sizesOf(runs[1]);
  const cures: Readonly<Record<IncidentId, Localized>> = {
    "slow-disk": ["Shut the slow member down", "关掉慢的成员"],
    "lost-site": [`Spread the members as ${sizes}`, `把成员按 ${sizes} 分布`],
    spikes: ["Lengthen the timers", "加长定时器"],
    "deaf-member": ["Turn PreVote on", "开启 PreVote"],
    "rolling-restart": ["Stop them gracefully", "改为优雅停止"],
    replacement: ["Remove the dead member first", "先移除宕机的成员"],
  };
  const [en, zh] = cures[id];
  return inLang([`Cure: ${en}`, `对策：${zh}`], lang);
}
