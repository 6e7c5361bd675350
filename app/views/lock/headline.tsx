/**
 * A lock run's headline: which client holds the lock, and whether the clients agree. When no client will request the
 * lock again, it pauses the run and offers what to do next.
 */
import { useEffect, useMemo } from "react";
import { clientName, lockNamed, SECOND } from "../../../engine/index.ts";
import { type LabConfig, LAB_STORIES } from "../../../engine/lab-stories.ts";
import type { Language } from "../../i18n/language.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { usePlayer, useRunState, useRunId } from "../../playback/live/use.ts";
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
  const [title, detail] = lockHeadline(language, summary);
  // Only this title is short enough to leave the second line to the waiters.
  const isTwoLines = summary.verdict.is === "holder" && !wentWrong(summary) && summary.waiters.length > 0;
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

/** A violation stays in the headline for the rest of the run, and the lock's state moves to the second line. */
export function lockHeadline(language: Language, summary: LockSummary): readonly [title: string, detail: string] {
  const { verdict, staleWriter, lost } = summary;
  const [state, detail] = [verdictText(language, summary), detailText(language, summary)];
  if (!wentWrong(summary) || (verdict.is === "overlap" && lost === 0)) return [state, detail];
  const title =
    staleWriter === null
      ? language.text("lock.verdict.went-wrong")
      : summary.hasCounter
        ? LOCK_MESSAGES[language.lang].counter.lost
        : language.text("lock.verdict.stale-write", { id: clientName(staleWriter) });
  return [
    title,
    verdict.is === "over" && summary.overlap !== null ? detail : state + LOCK_MESSAGES[language.lang].stop,
  ];
}

const wentWrong = ({ overlap, staleWriter }: LockSummary): boolean => overlap !== null || staleWriter !== null;

function verdictText({ text, find }: Language, { verdict, lab }: LockSummary): string {
  switch (verdict.is) {
    case "overlap":
      return text("lock.verdict.overlap", { first: clientName(verdict.first), second: clientName(verdict.second) });
    case "free":
      return find(`lock.none.${lab}`) ?? text("lock.verdict.free");
    case "over":
    case "foreign":
      return text(`lock.verdict.${verdict.is}`);
    default:
      return text(`lock.verdict.${verdict.is}`, { id: clientName(verdict.id) });
  }
}

function detailText({ text, find, seconds, lang }: Language, summary: LockSummary): string {
  const { verdict, waiters, areQueued, overlap, lab, lost, refused } = summary;
  if (verdict.is === "overlap") return find(`lock.why.${verdict.why}`) ?? "";
  if (verdict.is === "stale-holder") return text(`lock.verdict.stale-holder.${verdict.isGranted ? "taken" : "more"}`);
  // A program that uses no lock has no waiters.
  if (verdict.is === "free" && find(`lock.none.${lab}`) !== null) return "";
  if (verdict.is !== "over") {
    const { contenders, manyContenders } = LOCK_MESSAGES[lang];
    if (waiters.length === 0) return text("lock.verdict.unwanted");
    return waiters.length > NAMED_MAX
      ? manyContenders(waiters.length, areQueued)
      : contenders(waiters.map(clientName), areQueued);
  }
  if (overlap === null) return find(`lock.none.${lab}`) === null ? text("lock.overlap.none") : "";
  const [first, second] = [clientName(overlap.first), clientName(overlap.second)];
  const length = (overlap.to ?? overlap.from) - overlap.from;
  const span = seconds(length, length < SECOND / 10 ? 3 : 1);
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
  const fix = useRunState(({ spec: { config }, view: { lab } }) =>
    config.lab === undefined || lab === null || !hadOverlap || fenced
      ? null
      : fixFor(config.lab, lab.overlaps.at(-1)?.why),
  );
  const label = fix === null ? "lock.next.failure" : fix === undefined ? "lock.next.other" : "lock.next.fence";
  return (
    <div className={css["next"]}>
      <Button look="solid" onClick={() => void again()}>
        {text("lock.next.again")}
      </Button>
      <Button onClick={() => void player.openStory(fix === null ? LOST_UPDATE_STORY : (fix ?? FENCE_STORY))}>
        {text(label)}
      </Button>
      {fix === undefined ? <p>{text("lock.next.no-token")}</p> : null}
    </div>
  );
}

/** A case of the same lock in which the file is protected. Undefined if the lock has none. */
export function fixFor({ system }: LabConfig, cause = ""): string | undefined {
  // A fenced file is not enough, because some locks have no token to give it.
  const isSaved = ({ lab, expect }: (typeof LAB_STORIES)[number]): boolean =>
    lab.system === system &&
    lab.fenced &&
    expect.some(({ type }) => type === "overlap") &&
    expect.some((one) => one.type === "lost-updates" && one.count === 0);
  return lockNamed(system).fixedBy?.[cause] ?? LAB_STORIES.find(isSaved)?.id;
}
