/** A lock run's headline: which client holds the lock, and whether the clients agree. */
import { useEffect, useMemo } from "react";
import { useLang } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { useThrottled, useThrottledView } from "../../../playback/live/use-throttled.ts";
import { usePlayer, useRunState } from "../../../playback/live/use.ts";
import { verdictOf } from "../../../shared/view/lock-facts.ts";
import { politenessOf } from "../../../playback/store/selectors.ts";
import { Headline } from "../sandbox/parts.tsx";
import { lockHeadline } from "../../stage/headline/lock-headline.ts";
import type { Headline as HeadlineModel } from "../../stage/headline/rule.ts";
import css from "./headline.module.css";
import { LOCK_MESSAGES } from "../../stage/lock/messages.ts";
import { lockSummarySelector } from "../../stage/headline/summary.ts";

/** A title with more characters is set smaller, so that the debugger keeps its room. */
const LINE_LENGTH = 24;

export function LockHeadline() {
  const language = useLanguage();
  const summary = useThrottled(useRunState(useMemo(() => lockSummarySelector(), [])));
  const view = useThrottledView();
  useStopWhenOver();
  if (summary === null || view.lab === null) return null;
  return <AnnouncedHeadline {...lockHeadline(view, language, { summary })} />;
}

/** Pauses the run when no client will request the lock again. */
export function useStopWhenOver(): void {
  const player = usePlayer();
  const isOver = useRunState(({ view: { lab } }) => lab !== null && verdictOf(lab).is === "over");
  useEffect(() => {
    if (isOver) void player.stop();
  }, [isOver, player]);
}

function AnnouncedHeadline({ title, detail, isRunOn = false }: HeadlineModel) {
  const { stop } = LOCK_MESSAGES[useLang()];
  const politeness = useRunState(politenessOf);
  return (
    <div
      role="status"
      aria-live={politeness}
      className={css["status"]}
      data-long={title.length > LINE_LENGTH ? "" : undefined}
    >
      {isRunOn ? (
        <Headline
          title={
            <>
              {title + stop} <span>{detail}</span>
            </>
          }
        />
      ) : (
        <Headline title={title}>{detail}</Headline>
      )}
    </div>
  );
}
