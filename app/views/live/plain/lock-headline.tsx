/** A lock run's headline: which client holds the lock, and whether the clients agree. */
import { useLanguage } from "../../../i18n/use-text.ts";
import { useThrottledView } from "../../../playback/live/use-throttled.ts";
import { lockHeadline } from "../../picture/headline/lock-headline.ts";
import type { FrameProps } from "../stack/frame/headline-row.tsx";
import { PlainHeadline } from "./headline.tsx";

export function LockHeadline(frame: FrameProps) {
  const language = useLanguage();
  const view = useThrottledView();
  if (view.lab === null) return null;
  return <PlainHeadline {...frame} headline={lockHeadline(view, language)} />;
}
