import { useLanguage } from "../../../i18n/use-text.ts";
import { useThrottledView } from "../../../playback/live/use-throttled.ts";
import { headlineOf } from "../../picture/headline/headline.ts";
import { useExternalNews } from "../external/news.ts";
import type { FrameProps } from "../stack/frame/headline-row.tsx";
import { PlainHeadline } from "./headline.tsx";

export function StoreHeadline(frame: FrameProps) {
  return <PlainHeadline {...frame} headline={headlineOf(useThrottledView(), useLanguage())} />;
}

/** The title is about the external clients. The line under it describes the store, unless it has to warn. */
export function ExternalHeadline(frame: FrameProps) {
  const view = useThrottledView();
  const store = headlineOf(view, useLanguage());
  const { title, tone, warning } = useExternalNews(view);
  const headline = { title, detail: warning || store.title, ...(tone === "danger" && { topic: "alarm" as const }) };
  return <PlainHeadline {...frame} headline={headline} />;
}
