import { useReplayPlayback, useReplayState } from "../../playback/replay/use.ts";
import { siteUrl } from "../../shared/url/site.ts";
import css from "../../views/story/page.module.css";
import { useStoryStrings } from "../../views/story/strings.ts";

/** Links to related cases, shown with a chapter's last scene. */
export function RelatedCases() {
  const strings = useStoryStrings();
  const { cases, part } = useReplayPlayback().story.script;
  const isDue = useReplayState(
    ({ chapter, scene, opening }) => opening === null && !chapter.waits && scene === chapter.scenes.length - 1,
  );
  if (cases === undefined || !isDue) return null;
  return (
    <p className={css["further"]}>
      {strings.more}
      {Object.entries(cases).map(([id, title]) => (
        <a key={id} href={siteUrl(`?story=${id}`)}>
          {strings.of(title)}
        </a>
      ))}
      {part === "lock" || part === "today" ? <a href={siteUrl("compare/")}>{strings.lab.which}</a> : null}
    </p>
  );
}
