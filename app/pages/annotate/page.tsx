/** The editor's page: the writer's text on the left, and the story as readers see it on the right. */
import { useState } from "react";
import { ANNOTATION_LIMITS } from "../../../engine/api/annotate.ts";
import type { MaskChoiceProps } from "../../features/share/mask-choice.tsx";
import ShareDialog from "../../features/share/share-dialog.tsx";
import { classes } from "../../shared/ui/css.ts";
import { usePageTitle } from "../../shared/ui/use-page-title.ts";
import { useStoryStrings } from "../../views/stage/words/messages.ts";
import page from "../../views/story/page.module.css";
import { openFile } from "../open-file.ts";
import { PlaybackProvider } from "../playback-provider.tsx";
import { Header } from "../../views/header/header.tsx";
import { Captions } from "./captions.tsx";
import { withTyped } from "./draft.ts";
import { Drafts, type DraftsProps } from "./drafts.tsx";
import { useEditor, useEditorState } from "./editor.ts";
import { GrowingText } from "./fields.tsx";
import { useEditorStrings } from "./messages.ts";
import { Names } from "./names.tsx";
import css from "./page.module.css";
import { Preview } from "./preview.tsx";
import { Problems } from "./problems.tsx";
import { SharePanel } from "./share-panel.tsx";
import { EditorTimeline } from "./timeline.tsx";

interface Props extends DraftsProps {
  readonly masking: MaskChoiceProps;
}

export function EditorPage({ masking, ...drafts }: Props) {
  const [strings, messages, editor] = [useStoryStrings(), useEditorStrings(), useEditor()];
  const { draft, playback } = useEditorState((state) => state);
  const [dialog, setDialog] = useState<"share" | "embed" | null>(null);
  const [title] = [strings.of(playback.story.script.title)];
  usePageTitle(`${messages.page} · ${title}`);
  const open = (what: typeof dialog): void => {
    setDialog(what);
    // The dialog reports a run that cannot be recorded.
    editor.publish().catch(() => null);
  };
  return (
    <PlaybackProvider playback={playback}>
      <div className={classes(page["page"], css["page"])}>
        <Header onShare={() => open("share")}>
          <h1 className={css["current"]}>{messages.page}</h1>
        </Header>
        <main className={css["editor"]}>
          <GrowingText
            label={messages.title}
            className={css["title"]}
            placeholder={strings.of(playback.story.script.topic)}
            limit={ANNOTATION_LIMITS.title}
            value={draft.title ?? ""}
            typed={draft.typed?.["title"]}
            onChange={(text, typed) =>
              editor.edit({ ...draft, title: text, typed: withTyped(draft.typed, "title", typed) }, "title")
            }
          />
          <Names />
          <Preview />
          <EditorTimeline />
          <Captions>
            <Drafts {...drafts} />
          </Captions>
          <SharePanel masking={masking} onEmbed={() => open("embed")} />
        </main>
        {dialog && (
          <ShareDialog
            what={dialog}
            warning={<Problems />}
            onOpenFile={(file) => void openFile(file)}
            onClose={() => setDialog(null)}
          />
        )}
      </div>
    </PlaybackProvider>
  );
}
