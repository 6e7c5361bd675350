import { subjectOf } from "../../../engine/api/postmortem.ts";
import type { PartLabels, Replay, ShownScene } from "../../../engine/api/replay.ts";
import { SECOND } from "../../../engine/index.ts";
import type { Lang } from "../../i18n/lang.ts";
import { localize, oneLine } from "../../i18n/messages.ts";
import { type Figure, figureOf } from "./figure.ts";

/** The figure on a story's stage, whose numbers are those of the scenes. */
export function figureIn(
  replay: Replay,
  scenes: readonly ShownScene[],
  labels: PartLabels | undefined,
  lang: Lang,
): Figure | null {
  if (replay.figure === undefined) return null;
  const { compared, ...run } = replay.figure;
  const subject = { ...subjectOf({ spec: run.spec, commands: [] }, replay, 0, run), commands: run.commands };
  const captions = scenes
    .filter(({ index }) => index !== null)
    .map(({ index, stillTime, title }) => ({
      n: (index ?? 0) + 1,
      at: stillTime / SECOND,
      heading: oneLine(localize(title, lang)),
    }));
  return figureOf({ subject, span: run, title: "", captions, labels, compared }, lang);
}
