/** The headline of a run without lock clients, and under it the steps of the cause that the layers are showing. */
import { useLanguage } from "../../i18n/use-text.ts";
import { useRunState } from "../../playback/live/use.ts";
import { Headline } from "../sandbox/parts.tsx";
import { headlineOf } from "../stage/headline/headline.ts";
import { currentStep } from "../stage/stack/chain.ts";
import { Steps } from "../stage/stack/steps.tsx";
import { isFleeting } from "./choices.ts";
import css from "./stack.module.css";
import { useLayers } from "./use-layers.ts";

export function StackHeadline({ hasAllWords = false }: { readonly hasAllWords?: boolean }) {
  const language = useLanguage();
  const layers = useLayers();
  const found = layers?.model.chain ?? null;
  const chain = useRunState((state) => found !== null && isFleeting(found, state)) ? null : found;
  if (layers === null) return null;
  const { view, model } = layers;
  const { title, detail } = headlineOf(view, language, { chain });
  // The sentence gives the reason for a step that gets no further.
  const isGoing = chain !== null && (currentStep(chain)?.state ?? "now") === "now";
  return (
    <div className={css["headline"]} data-going={isGoing ? "" : undefined}>
      <Headline title={title}>{detail}</Headline>
      {chain && <Steps kind={chain.kind} steps={model.steps} hasAllWords={hasAllWords} />}
    </div>
  );
}
