/** A lock run's headline: which client holds the lock, and whether the clients agree. */
import { useLanguage } from "../../../i18n/use-text.ts";
import { useThrottledView } from "../../../playback/live/use-throttled.ts";
import { lockHeadlineWith } from "../../picture/headline/lock-order.ts";
import { useAfterStart } from "../after-start.tsx";
import type { FrameProps } from "../stack/frame/headline-row.tsx";
import { PlainHeadline } from "./headline.tsx";

const FIRST_HEADLINE = lockHeadlineWith([]);
const loadWhole = () => import("../../picture/headline/lock-headline.ts");

export function LockHeadline(frame: FrameProps) {
  const language = useLanguage();
  const view = useThrottledView();
  const lockHeadline = useAfterStart(loadWhole)?.lockHeadline ?? FIRST_HEADLINE;
  if (view.lab === null) return null;
  return <PlainHeadline {...frame} headline={lockHeadline(view, language)} />;
}
