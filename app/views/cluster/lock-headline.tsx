/**
 * The first thing to be read in a lock lab: who holds the lock, and whether that is true. When nobody will ask for it any
 * more, time stops and the page offers what to do next.
 */
import { useEffect, useMemo } from "react";
import { lockNamed } from "../../../engine/index.ts";
import type { Language } from "../../i18n/language.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { usePlayer } from "../../playback/live/use.ts";
import { letterOf } from "../../playback/store/lock-facts.ts";
import { useWorld, useWorldId } from "../../playback/store/use.ts";
import { readWorld } from "../../playback/store/worlds.ts";
import { Button } from "../../shared/ui/button.tsx";
import { type Said, saidSelector } from "./lock-said.ts";
import css from "./stage.module.css";

/** Two hold at once, and the resource takes what both write; and the same with a resource that looks at tokens. */
const HARM_STORY = "pause-open-write";
const FENCE_STORY = "pause-fenced-write";

export default function LockHeadline() {
  const player = usePlayer();
  const said = useWorld(useMemo(() => saidSelector(), []));
  const over = said?.verdict.is === "over";
  useEffect(() => {
    if (over) player.pause();
  }, [over, player]);
  return (
    <>
      <LockVerdict />
      {over ? <Next harmed={said.overlap !== null} fenced={said.fenced} /> : null}
    </>
  );
}

/** Who holds, in two lines. */
function LockVerdict() {
  const language = useLanguage();
  const said = useWorld(useMemo(() => saidSelector(), []));
  return said === null ? null : (
    <div role="status" className={css["verdict"]} data-verdict={wentWrong(said) ? "overlap" : said.verdict.is}>
      <h2>{verdictWords(language, said)}</h2>
      <p>{moreWords(language, said)}</p>
    </div>
  );
}

/** At the end of a story that went wrong, that is the news. */
function wentWrong({ verdict, overlap }: Said): boolean {
  return verdict.is === "over" && overlap !== null;
}

function verdictWords({ text, find }: Language, said: Said): string {
  const { verdict, lab } = said;
  if (wentWrong(said)) return text("lock.verdict.went-wrong");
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

function moreWords({ text, find, seconds }: Language, said: Said): string {
  const { verdict, waiting, overlap, lab, lost, refused } = said;
  if (verdict.is === "overlap") return find(`lock.why.${verdict.why}`) ?? "";
  if (verdict.is === "deceived") return text(`lock.verdict.deceived.${verdict.taken ? "taken" : "more"}`);
  // Where there is no lock, nobody waits for it.
  if (verdict.is === "free" && find(`lock.none.${lab}`) !== null) return "";
  if (verdict.is !== "over")
    return waiting === 0 ? text("lock.verdict.unwanted") : text("lock.verdict.waiting", { count: waiting });
  if (overlap === null) return find(`lock.none.${lab}`) === null ? text("lock.overlap.none") : "";
  const [first, second] = [letterOf(overlap.first), letterOf(overlap.second)];
  const span = seconds((overlap.to ?? overlap.from) - overlap.from, 1);
  const harm =
    lost > 0
      ? text("lock.lost-updates", { count: lost })
      : refused > 0
        ? text("lock.refused-writes", { count: refused })
        : text("lock.no-harm");
  return text("lock.went-wrong.more", { first, second, span, harm });
}

/** A visitor who comes at the end shall not find it empty: the same again, or the story that follows from this one. */
function Next({ harmed, fenced }: { readonly harmed: boolean; readonly fenced: boolean }) {
  const { text } = useLanguage();
  const player = usePlayer();
  const world = useWorldId();
  const again = async (): Promise<void> => {
    await player.seek(readWorld(world).view.lab?.startsAt ?? 0);
    player.play();
  };
  const remedy = (): string => {
    const { spec, view } = readWorld(world);
    const savedBy = spec.config.lab && lockNamed(spec.config.lab.system).savedBy;
    return savedBy?.[view.lab?.overlaps.at(-1)?.why ?? ""] ?? FENCE_STORY;
  };
  const saved = harmed && !fenced;
  return (
    <div className={css["next"]}>
      <Button look="solid" onClick={() => void again()}>
        {text("lock.next.again")}
      </Button>
      <Button onClick={() => void player.openStory(saved ? remedy() : HARM_STORY)}>
        {text(saved ? "lock.next.fence" : "lock.next.harm")}
      </Button>
    </div>
  );
}
