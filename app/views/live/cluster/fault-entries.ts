import type { Lang } from "../../../i18n/lang.ts";
import type { LivePlayback } from "../../../playback/live/controls.ts";
import type { FaultTiming } from "../../../playback/playback.ts";
import type { MenuEntry } from "../../../shared/ui/menu.tsx";
import { faultLabel, type FaultName, type FaultOffer } from "../../stage/faults.ts";
import type { FaultChoice } from "./fault-choices.ts";

/** The faults that can end after a time. The other offers are repairs, or are no faults. */
const LASTING: readonly FaultName[] = ["crash", "pause", "isolate"];

/**
 * @param timing applies to the offers that can end after a time
 * @param isSeparated a rule stands above the first entry
 */
export function faultEntries(
  offers: readonly FaultOffer[],
  player: LivePlayback,
  lang: Lang,
  timing?: FaultTiming,
  isSeparated = false,
): MenuEntry[] {
  return offers.map(({ name, command, isDestructive }, i) => ({
    id: name,
    title: faultLabel(name, lang),
    danger: isDestructive,
    separated: isSeparated && i === 0,
    onSelect: () => void player.dispatch(command, LASTING.includes(name) ? timing : undefined),
  }));
}

export function choiceEntries(choices: readonly FaultChoice[], player: LivePlayback): MenuEntry[] {
  return choices.map(({ commands, timing, ...entry }) => ({
    ...entry,
    onSelect: () => {
      for (const command of commands) void player.dispatch(command, timing);
    },
  }));
}
