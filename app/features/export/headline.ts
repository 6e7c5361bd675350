/** The sandbox's headline, for a moment of a replay. */
import { type Micros, nameIn, type ProcessId } from "../../../engine/index.ts";
import { clusterAt, type Replay } from "../../../engine/api/replay.ts";
import { languageOf } from "../../i18n/language.ts";
import type { Lang } from "../../i18n/lang.ts";
import { headline } from "../../views/picture/headline/cluster-status.ts";
import { viewAt } from "../../shared/view/replayed.ts";
import { describeStatus, headlineDetails, partitionText } from "../../views/picture/headline/cluster-text.ts";
import { headlineOf } from "../../views/picture/headline/headline.ts";
import { registerHeadline } from "../../views/picture/headline/register-headline.ts";
import { stated, statedSteps } from "../../views/picture/headline/stated.ts";
import type { ReplayedScene } from "../../views/picture/replayed-scene.ts";
import type { Head } from "../../views/picture/shown-head.ts";
import { drawnSystemOf } from "../../views/picture/by-system.ts";

/** The language's dictionary must have been loaded. */
export function headlineAt(replay: Replay, at: Micros, lang: Lang): { title: string; detail: string } {
  const view = replay.views && viewAt(replay, at);
  if (view !== undefined) return stated((view.register ? registerHeadline : headlineOf)(view, languageOf(lang)), lang);
  const head = headline(clusterAt(replay, at));
  // An entry stays committed when the only server that knew of it restarts.
  const commit = replay.servers
    .flatMap(({ samples }) => samples)
    .reduce((most, [from, sample]) => (from <= at ? Math.max(most, sample.commit) : most), head.commit);
  const language = languageOf(lang);
  const name = (id: ProcessId): string => nameIn(replay.account, id, "title");
  return {
    title: partitionText(language, head, name) ?? describeStatus(language, head.status, name),
    detail: headlineDetails(language, { ...head, commit }, name),
  };
}

/** What the rules say above the whole stack. */
export function stackHead({ scene: { view, language, chain, model }, incident }: ReplayedScene): Head {
  const headline = drawnSystemOf(view).headline(view, language, { chain, incident: incident?.write ?? null });
  return { ...stated(headline, language.lang), steps: chain === null ? [] : statedSteps(headline, chain, model.steps) };
}
