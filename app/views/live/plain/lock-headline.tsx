/** A lock run's headline: which client holds the lock, and whether the clients agree. */
import { useMemo } from "react";
import { useLanguage } from "../../../i18n/use-text.ts";
import { useThrottled, useThrottledView } from "../../../playback/live/use-throttled.ts";
import { useRunState } from "../../../playback/live/use.ts";
import { lockHeadline } from "../../picture/headline/lock-headline.ts";
import { lockSummarySelector } from "../../picture/headline/summary.ts";
import type { FrameProps } from "../stack/frame/headline-row.tsx";
import { PlainHeadline } from "./headline.tsx";

export function LockHeadline(frame: FrameProps) {
  const language = useLanguage();
  const summary = useThrottled(useRunState(useMemo(() => lockSummarySelector(), [])));
  const view = useThrottledView();
  if (summary === null || view.lab === null) return null;
  return <PlainHeadline {...frame} headline={lockHeadline(view, language, { summary })} />;
}
