/** The headline of a view without the picture. It has no steps, so a sentence always stands under its title. */
import { useLang } from "../../../i18n/store.ts";
import { useView } from "../../../playback/live/use.ts";
import type { Headline } from "../../picture/headline/rule.ts";
import { stated } from "../../picture/headline/stated.ts";
import { useSuggestion } from "../../why-button/suggestion.tsx";
import { type FrameProps, HeadlineRow } from "../stack/frame/headline-row.tsx";

export function PlainHeadline({ headline, ...frame }: FrameProps & { readonly headline: Headline }) {
  const { question, label } = useSuggestion(useView((view) => view.topology)) ?? {};
  const { topic } = headline;
  const text = { ...stated(headline, useLang()), isAlarm: topic === "alarm", ...(topic && { topic }) };
  return <HeadlineRow {...frame} {...{ text, question }} suggestion={label} />;
}
