import { withCountedWrites } from "../../../engine/api/postmortem.ts";
import type { PartLabels, Replay, ShownScene } from "../../../engine/api/replay.ts";
import { SECOND } from "../../../engine/index.ts";
import type { Lang } from "../../i18n/lang.ts";
import { localize, oneLine } from "../../i18n/messages.ts";
import { type Figure, figureOf } from "./figure.ts";

/** The figure on a story's stage. It numbers the scenes that describe a moment, which a lesson's do not. */
export function figureIn(
  replay: Replay,
  scenes: readonly ShownScene[],
  labels: PartLabels | undefined,
  lang: Lang,
): Figure | null {
  if (replay.figure === undefined) return null;
  const { compared, ...run } = replay.figure;
  const subject = { ...run, account: withCountedWrites(replay.account), broken: replay.broken };
  const captions = scenes
    .filter(({ index, moment }) => index !== null && moment !== undefined)
    .map(({ stillTime, title }) => ({ at: stillTime / SECOND, heading: oneLine(localize(title, lang)) }));
  return figureOf({ subject, span: run, title: "", captions, labels, compared }, lang);
}
