/**
 * A lock run's headline: which client holds the lock, and whether the clients agree. When no client will request the
 * lock again, it pauses the run and offers what to do next.
 */
import { useEffect, useMemo } from "react";
import { lockNamed } from "../../../engine/index.ts";
import type { Language } from "../../i18n/language.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { usePlayer, useRunState, useRunId } from "../../playback/live/use.ts";
import { letterOf } from "../../playback/store/lock-facts.ts";
import { readRunState } from "../../playback/store/run-state.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Headline } from "../sandbox/parts.tsx";
import { NAMED_MAX } from "./card-model.ts";
import css from "./headline.module.css";
import { LOCK_MESSAGES } from "./messages.ts";
import { type LockSummary, lockSummarySelector } from "./summary.ts";
import { useThrottled } from "../../playback/live/use-throttled.ts";

/** A story in which two holders both write to the resource, and the same story with fencing. */
const LOST_UPDATE_STORY = "pause-open-write";
const FENCE_STORY = "pause-fenced-write";

/** A title with more characters is set smaller, so that the debugger keeps its room. */
const LINE_LENGTH = 24;

export function LockHeadline() {
  const language = useLanguage();
  const player = usePlayer();
  const latest = useRunState(useMemo(() => lockSummarySelector(), []));
  const summary = useThrottled(latest);
  const over = latest?.verdict.is === "over";
  useEffect(() => {
    if (over) player.pause();
  }, [over, player]);
  if (summary === null) return null;
  const [title, detail] = [verdictText(language, summary), detailText(language, summary)];
  // Only this title is short enough to leave the second line to the waiters.
  const isTwoLines = summary.verdict.is === "holds" && summary.waiters.length > 0;
  return (
    <>
      <div role="status" className={css["status"]} data-long={title.length > LINE_LENGTH ? "" : undefined}>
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
      {over ? <Next hadOverlap={summary.overlap !== null} fenced={summary.fenced} /> : null}
    </>
  );
}

/** A finished run in which two clients overlapped reports that instead. */
function wentWrong({ verdict, overlap }: LockSummary): boolean {
  return verdict.is === "over" && overlap !== null;
}

function verdictText({ text, find }: Language, summary: LockSummary): string {
  const { verdict, lab } = summary;
  if (wentWrong(summary)) return text("lock.verdict.went-wrong");
  switch (verdict.is) {
    case "overlap":
      return text("lock.verdict.overlap", { first: letterOf(verdict.first), second: letterOf(verdict.second) });
    case "free":
      return find(`lock.none.${lab}`) ?? text("lock.verdict.free");
    case "over":
    case "foreign":
      return text(`lock.verdict.${verdict.is}`);
    default:
      return text(`lock.verdict.${verdict.is}`, { id: letterOf(verdict.id) });
  }
}

function detailText({ text, find, seconds, lang }: Language, summary: LockSummary): string {
  const { verdict, waiters, areQueued, overlap, lab, lost, refused } = summary;
  if (verdict.is === "overlap") return find(`lock.why.${verdict.why}`) ?? "";
  if (verdict.is === "deceived") return text(`lock.verdict.deceived.${verdict.taken ? "taken" : "more"}`);
  // A program that uses no lock has no waiters.
  if (verdict.is === "free" && find(`lock.none.${lab}`) !== null) return "";
  if (verdict.is !== "over") {
    const { contenders, manyContenders } = LOCK_MESSAGES[lang];
    if (waiters.length === 0) return text("lock.verdict.unwanted");
    return waiters.length > NAMED_MAX
      ? manyContenders(waiters.length, areQueued)
      : contenders(waiters.map(letterOf), areQueued);
  }
  if (overlap === null) return find(`lock.none.${lab}`) === null ? text("lock.overlap.none") : "";
  const [first, second] = [letterOf(overlap.first), letterOf(overlap.second)];
  const span = seconds((overlap.to ?? overlap.from) - overlap.from, 1);
  const damage =
    lost > 0
      ? text("lock.lost-updates", { count: lost })
      : refused > 0
        ? text("lock.refused-writes", { count: refused })
        : text("lock.no-damage");
  return text("lock.went-wrong.more", { first, second, span, damage });
}

/** The buttons at the end of a run: play it again, or open the story that follows from it. */
function Next({ hadOverlap, fenced }: { readonly hadOverlap: boolean; readonly fenced: boolean }) {
  const { text } = useLanguage();
  const player = usePlayer();
  const runId = useRunId();
  const again = async (): Promise<void> => {
    await player.seek(readRunState(runId).view.lab?.startsAt ?? 0);
    player.play();
  };
  const remedy = (): string => {
    const { spec, view } = readRunState(runId);
    const savedBy = spec.config.lab && lockNamed(spec.config.lab.system).fixedBy;
    return savedBy?.[view.lab?.overlaps.at(-1)?.why ?? ""] ?? FENCE_STORY;
  };
  const saved = hadOverlap && !fenced;
  return (
    <div className={css["next"]}>
      <Button look="solid" onClick={() => void again()}>
        {text("lock.next.again")}
      </Button>
      <Button onClick={() => void player.openStory(saved ? remedy() : LOST_UPDATE_STORY)}>
        {text(saved ? "lock.next.fence" : "lock.next.failure")}
      </Button>
    </div>
  );
}
