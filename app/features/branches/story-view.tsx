/** Two futures of a story, in the place of its stage and timeline. */
import { useCallback, useEffect, useRef } from "react";
import { both } from "../../../engine/index.ts";
import { loadLang } from "../../i18n/language.ts";
import { encodeLink } from "../../shared/link/link.ts";
import { siteAddress } from "../../shared/url/site.ts";
import type { Narrator } from "../../playback/replay/replay-player.ts";
import { askStudio } from "../../playback/engine/shared.ts";
import { useNarrator } from "../../playback/replay/use.ts";
import { useWords, type Words } from "../../views/story/strings.ts";
import { Button } from "../../shared/ui/button.tsx";
import { useAnswer } from "../../shared/ui/use-answer.ts";
import type { Alternative } from "./alternatives.ts";
import css from "./branches.module.css";
import { nameOf } from "./names.ts";
import { TwoFutures } from "./comparison.tsx";
import { WORDS } from "./words.ts";

interface Props {
  readonly alternative: Alternative;
  readonly onClose: () => void;
}

export function StoryFutures({ alternative, onClose }: Props) {
  const narrator = useNarrator();
  const language = useWords();
  const words = WORDS[language.lang];
  const answer = useAnswer(
    useCallback(() => compare(narrator, alternative, language), [narrator, alternative, language]),
  );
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
    <section ref={section} className={css["inStory"]} tabIndex={-1} aria-label={words.heading}>
      <TwoFutures {...{ fork, names, words }}>
        <Button onClick={onClose}>{words.back}</Button>
        {watch === undefined ? null : (
          <Button onClick={() => void (typeof watch === "number" ? narrator.open(watch) : narrator.redo(watch))}>
            {words.watch}
          </Button>
        )}
        {link === undefined ? null : (
          <a href={link} target="_blank">
            {words.inSandbox}
          </a>
        )}
      </TwoFutures>
    </section>
  );
}

async function compare({ story, state }: Narrator, { ways }: Alternative, { lang, of }: Words) {
  const { startsAt } = ways[0].plot;
  const { endsAt } = state.film;
  const runs = await Promise.all(
    both(ways, async ({ plot, own, name }) => ({
      ...(await askStudio((studio) => studio.momentOf(plot, own, endsAt))),
      name: name && of(name),
    })),
  );
  const [one, other] = runs;
  const [fork, link] = await Promise.all([
    askStudio((studio) => studio.forkOf(runs, startsAt, startsAt + endsAt)),
    encodeLink({ ...one, futures: [other], view: { story: story.id, compared: 0 } }),
    loadLang(lang),
  ]);
  const names = [nameOf(one, other, startsAt, WORDS[lang]), nameOf(other, one, startsAt, WORDS[lang])] as const;
  return { fork, names, link: link.ok ? siteAddress(`#${link.value}`) : undefined };
}
