import type { Lang } from "../../../i18n/lang.ts";
import type { LivePlayback } from "../../../playback/live/controls.ts";
import type { MenuEntry } from "../../../shared/ui/menu.tsx";
import { faultLabel, type FaultOffer } from "../../stage/faults.ts";

/** @param isSeparated a rule stands above the first entry */
export function faultEntries(
  offers: readonly FaultOffer[],
  player: LivePlayback,
  lang: Lang,
  isSeparated = false,
): MenuEntry[] {
  return offers.map(({ name, command, isDestructive }, i) => ({
    id: name,
    title: faultLabel(name, lang),
    danger: isDestructive,
    separated: isSeparated && i === 0,
    onSelect: () => void player.dispatch(command),
  }));
}
