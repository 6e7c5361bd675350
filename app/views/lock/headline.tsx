/**
 * A lock run's headline: which client holds the lock, and whether the clients agree. When no client will request the
 * lock again, it pauses the run.
 */
import { useEffect, useMemo } from "react";
import { useLanguage } from "../../i18n/use-text.ts";
import { usePlayer, useRunState } from "../../playback/live/use.ts";
import { Headline } from "../sandbox/parts.tsx";
import css from "./headline.module.css";
import { shownHeadline } from "./headline-text.ts";
import { LOCK_MESSAGES } from "./messages.ts";
import { serverNews } from "./server-news.ts";
import { lockSummarySelector } from "./summary.ts";
import { useThrottled, useThrottledView } from "../../playback/live/use-throttled.ts";
import { politenessOf } from "../../playback/store/selectors.ts";

/** A title with more characters is set smaller, so that the debugger keeps its room. */
const LINE_LENGTH = 24;

/** @param note replaces the second sentence */
export function LockHeadline({ note }: { readonly note?: string | undefined }) {
  const language = useLanguage();
  const player = usePlayer();
  const latest = useRunState(useMemo(() => lockSummarySelector(), []));
  const summary = useThrottled(latest);
  const news = serverNews(useThrottledView(), language);
  const politeness = useRunState(politenessOf);
  const over = latest?.verdict.is === "over";
  useEffect(() => {
    if (over) void player.stop();
  }, [over, player]);
  if (summary === null) return null;
  const { title, detail, isTwoLines } = shownHeadline(language, summary, news, note);
  return (
    <div
      role="status"
      aria-live={politeness}
      className={css["status"]}
      data-long={title.length > LINE_LENGTH ? "" : undefined}
    >
      {isTwoLines ? (
        <Headline
          title={
            <>
              {title + LOCK_MESSAGES[language.lang].stop} <span>{detail}</span>
            </>
          }
        />
      ) : (
        <Headline title={title}>{detail}</Headline>
      )}
    </div>
  );
}
