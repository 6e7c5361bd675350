/** Starts the editor (`?annotate`), in which a writer adds a title and captions to a run. */
import { present, SECOND } from "../../../engine/index.ts";
import { computeOnWorker } from "../../playback/engine/loader.ts";
import type { StoryBundle } from "../../playback/playback.ts";
import { createReplayPlayback } from "../../playback/replay/create.ts";
import { EXTRA_SECONDS_MAX } from "../../shared/link/annotation-schema.ts";
import type { SharedRun } from "../../shared/link/link.ts";
import { SavedDrafts } from "../../shared/link/saved-drafts.ts";
import { onDroppedFile } from "../../shared/ui/dropped-files.ts";
import { renderRoot } from "../../views/boundary/error-boundary.tsx";
import { openFile } from "../open-file.ts";
import { Editor, EditorContext } from "./editor.ts";
import { EditorPage } from "./page.tsx";

/** @param bundle the run's story, without any draft */
export function startEditor(root: HTMLElement, run: SharedRun, bundle: StoryBundle): void {
  const drafts = new SavedDrafts(run);
  const editor = new Editor(bundle, {
    compute: computeOnWorker,
    createPlayback: (story) => createReplayPlayback(story, computeOnWorker),
    save: (story) => drafts.save(story),
    latest: Math.floor(run.at / SECOND + EXTRA_SECONDS_MAX - present(bundle.own, "a user's own story").story.origin),
  });
  // Restoring is an edit, so Undo leads back to the text that the link came with.
  const saved = drafts.own();
  if (saved !== undefined) editor.replace(saved);
  const first = editor.state.draft.captions[0];
  if (first !== undefined) editor.select(first.id);
  document.documentElement.dataset["view"] = "story";
  addEventListener("keydown", (event) => onKey(editor, event));
  onDroppedFile((file) => void openFile(file));
  renderRoot(
    root,
    <EditorContext value={editor}>
      <EditorPage related={saved === undefined ? drafts.related() : undefined} />
    </EditorContext>,
  );
}

function onKey(editor: Editor, event: KeyboardEvent): void {
  const { key, target, ctrlKey, metaKey, shiftKey, isComposing } = event;
  const isIn = (selector: string): boolean => target instanceof Element && target.closest(selector) !== null;
  if (isComposing || isIn("dialog")) return;
  const shortcut = ctrlKey || metaKey ? key.toLowerCase() : null;
  if (shortcut === "z" && !shiftKey) editor.undo();
  else if (shortcut === "z" || shortcut === "y") editor.redo();
  else if (key === " " && !isIn("input:not([type=range]), textarea, select, button, summary"))
    editor.state.playback.toggle();
  else return;
  event.preventDefault();
}
