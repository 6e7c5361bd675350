import { useReplayPlayback, useReplayState } from "../../playback/replay/use.ts";
import { siteUrl } from "../../shared/url/site.ts";
import css from "../../views/story/page.module.css";
import { useWords } from "../../views/story/strings.ts";

/** With a chapter's last scene: the cases that go deeper. */
export function Further() {
  const words = useWords();
  const { cases, part } = useReplayPlayback().story.script;
  const isDue = useReplayState(
    ({ chapter, scene, opening }) => opening === null && !chapter.waits && scene === chapter.scenes.length - 1,
  );
  if (cases === undefined || !isDue) return null;
  return (
    <p className={css["further"]}>
      {words.more}
      {Object.entries(cases).map(([id, title]) => (
        <a key={id} href={siteUrl(`?story=${id}`)}>
          {words.of(title)}
        </a>
      ))}
      {part === "lock" || part === "today" ? <a href={siteUrl("compare/")}>{words.lab.which}</a> : null}
    </p>
  );
}
