/** What a reader can do with a lesson or a user's story as it was written: link to its scene, present it or embed it. */
import type { Lang } from "../../i18n/lang.ts";
import { useLang, useMessages } from "../../i18n/store.ts";
import type { RunInfo } from "../../playback/playback.ts";
import { Button } from "../../shared/ui/button.tsx";
import { siteUrl, storyPath } from "../../shared/url/site.ts";
import { CopyField } from "./copy-field.tsx";
import { MESSAGES } from "./messages.ts";

interface Props {
  readonly info: RunInfo;
  /** The link of a user's story. */
  readonly fragment: string | null;
  readonly onPresent: () => void;
  readonly onEmbed: () => void;
}

export function LessonLinks({ info, fragment, onPresent, onEmbed }: Props) {
  const messages = useMessages(MESSAGES);
  const url = sceneUrl(info, fragment, useLang());
  const scene = (info.narration?.scene ?? 0) + 1;
  return (
    <>
      {url !== null && (
        <CopyField
          label={info.bundle?.story.script.control ? messages.value : messages.scene(scene, info.isEdited)}
          content={url}
          isSelected={info.view.story !== undefined && !info.isEdited}
        />
      )}
      <div>
        <Button onClick={onPresent}>{messages.present}</Button> <Button onClick={onEmbed}>{messages.embed}</Button>
      </div>
    </>
  );
}

function sceneUrl({ view: { story }, narration, bundle }: RunInfo, fragment: string | null, lang: Lang): string | null {
  const index = narration?.scene ?? 0;
  const { control } = bundle?.story.script ?? {};
  if (control !== undefined) return siteUrl(`?control=${control.name}&value=${control.values[index]?.value}`);
  if (story !== undefined) return siteUrl(`${storyPath(story, lang)}?scene=${index + 1}`);
  return fragment && siteUrl(`?play&scene=${index + 1}#${fragment}`);
}
