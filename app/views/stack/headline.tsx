/** The whole stack's headline, and under it the steps of the cause that the layers are showing. */
import { useLanguage } from "../../i18n/use-text.ts";
import { useRunState } from "../../playback/live/use.ts";
import { AnnouncedHeadline, useStopWhenOver } from "../lock/headline.tsx";
import { Headline } from "../sandbox/parts.tsx";
import { headlineOf } from "../stage/headline/headline.ts";
import { currentStep } from "../stage/stack/chain.ts";
import { Steps } from "../stage/stack/steps.tsx";
import { isFleeting } from "./choices.ts";
import css from "./stack.module.css";
import { useStepText } from "./stepping.tsx";
import { useLayers } from "./use-layers.ts";

export function StackHeadline({ hasAllWords = false }: { readonly hasAllWords?: boolean }) {
  const language = useLanguage();
  const note = useStepText();
  const layers = useLayers();
  const found = layers?.model.chain ?? null;
  const chain = useRunState((state) => found !== null && isFleeting(found, state)) ? null : found;
  useStopWhenOver();
  if (layers === null) return null;
  const { view, model } = layers;
  const own = headlineOf(view, language, { chain });
  const headline = note === undefined ? own : { ...own, detail: note, isRunOn: false };
  // The sentence gives the reason for a step that gets no further.
  const isGoing = chain !== null && note === undefined && (currentStep(chain)?.state ?? "now") === "now";
  return (
    <div className={css["headline"]} data-going={isGoing ? "" : undefined}>
      {view.lab === null ? (
        <Headline title={headline.title}>{headline.detail}</Headline>
      ) : (
        <AnnouncedHeadline {...headline} />
      )}
      {chain && <Steps kind={chain.kind} steps={model.steps} hasAllWords={hasAllWords} />}
    </div>
  );
}
