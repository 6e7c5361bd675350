/** Compares two branches of a story, in place of its stage and timeline. */
import { useCallback, useEffect, useRef } from "react";
import { both } from "../../../engine/index.ts";
import type { Alternative } from "../../features/branches/alternatives.ts";
import css from "../../features/branches/branches.module.css";
import { BranchComparison } from "../../features/branches/comparison.tsx";
import { nameOf } from "../../features/branches/names.ts";
import { MESSAGES } from "../../features/branches/messages.ts";
import { loadLang } from "../../i18n/language.ts";
import type { ReplayPlayback } from "../../playback/replay/controls.ts";
import { useReplayPlayback } from "../../playback/replay/use.ts";
import { encodeLink } from "../../shared/link/link.ts";
import { Button } from "../../shared/ui/button.tsx";
import { useAsync } from "../../shared/ui/use-async.ts";
import { siteUrl } from "../../shared/url/site.ts";
import { useStoryStrings, type StoryStrings } from "../../views/story/messages.ts";

interface Props {
  readonly alternative: Alternative;
  readonly onClose: () => void;
}

export function StoryBranches({ alternative, onClose }: Props) {
  const player = useReplayPlayback();
  const language = useStoryStrings();
  const strings = MESSAGES[language.lang];
  const answer = useAsync(useCallback(() => compare(player, alternative, language), [player, alternative, language]));
  const { fork, names = ["", ""] as const, link } = answer instanceof Error ? { fork: answer } : { ...answer };
  const section = useRef<HTMLElement>(null);
  useEffect(() => {
    const opener = document.activeElement;
    section.current?.focus();
    return () => void (opener instanceof HTMLElement && document.activeElement === document.body && opener.focus());
  }, []);
  useEffect(() => {
    const onKey = ({ key }: KeyboardEvent): void => void (key === "Escape" && onClose());
    const element = section.current;
    element?.addEventListener("keydown", onKey);
    return () => element?.removeEventListener("keydown", onKey);
  }, [onClose]);
  const { watch } = alternative;
  return (
    <section ref={section} className={css["inStory"]} tabIndex={-1} aria-label={strings.heading}>
      <BranchComparison {...{ fork, names, strings }}>
        <Button onClick={onClose}>{strings.back}</Button>
        {watch === undefined ? null : (
          <Button onClick={() => void (typeof watch === "number" ? player.open(watch) : player.redo(watch))}>
            {strings.watch}
          </Button>
        )}
        {link === undefined ? null : (
          <a href={link} target="_blank">
            {strings.inSandbox}
          </a>
        )}
      </BranchComparison>
    </section>
  );
}

async function compare(player: ReplayPlayback, { plans }: Alternative, { lang, of }: StoryStrings) {
  const { story, state } = player;
  const { startsAt } = plans[0].plot;
  const { endsAt } = state.replay;
  const runs = await Promise.all(
    both(plans, async ({ plot, own, name }) => ({
      ...(await player.compute((engine) => engine.recordingAt(plot, own, endsAt))),
      name: name && of(name),
    })),
  );
  const [one, other] = runs;
  const [fork, link] = await Promise.all([
    player.compute((engine) => engine.compare(runs, startsAt, startsAt + endsAt)),
    encodeLink({ ...one, futures: [other], view: { story: story.id, compared: 0 } }),
    loadLang(lang),
  ]);
  const names = [nameOf(one, other, startsAt, MESSAGES[lang]), nameOf(other, one, startsAt, MESSAGES[lang])] as const;
  return { fork, names, link: link.ok ? siteUrl(`#${link.value}`) : undefined };
}
