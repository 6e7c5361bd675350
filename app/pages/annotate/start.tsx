/** Starts the editor (`?annotate`), in which a writer adds a title and captions to a run. */
import type { TimedAnnotation } from "../../../engine/annotate.ts";
import { present, SECOND } from "../../../engine/index.ts";
import type { MaskChoiceProps } from "../../features/share/mask-choice.tsx";
import { currentLang } from "../../i18n/store.ts";
import { computeOnWorker } from "../../playback/engine/loader.ts";
import { withMasks } from "../../playback/outgoing.ts";
import { bundleOfRun } from "../../playback/own-story.ts";
import type { StoryBundle } from "../../playback/playback.ts";
import { createReplayPlayback } from "../../playback/replay/create.ts";
import { EXTRA_SECONDS_MAX } from "../../shared/link/annotation-schema.ts";
import type { SharedRun } from "../../shared/link/link.ts";
import { SavedDrafts } from "../../shared/link/saved-drafts.ts";
import { onDroppedFile } from "../../shared/ui/dropped-files.ts";
import { renderRoot } from "../../views/boundary/error-boundary.tsx";
import { describeFileProblem } from "../../views/file-problem.ts";
import { openFile } from "../open-file.ts";
import { annotationOf } from "./draft.ts";
import { Editor, EditorContext } from "./editor.ts";
import { EditorPage } from "./page.tsx";

/** A run, and its story as the editor plays it. */
interface Subject {
  readonly bundle: StoryBundle;
  /** Replaces the story's own text, as an edit that can be undone. */
  readonly draft: TimedAnnotation | undefined;
  readonly found: MaskChoiceProps["found"];
}

/**
 * The editor shows the masked run, because that is what readers get, and because suggested captions quote it.
 *
 * @param bundle the run's story, without any draft
 */
export async function startEditor(root: HTMLElement, run: SharedRun, bundle: StoryBundle): Promise<void> {
  const drafts = new SavedDrafts(run);
  const saved = drafts.own();
  const related = saved === undefined ? drafts.related() : undefined;
  let editor: Editor;
  let page: ReturnType<typeof renderRoot> | undefined;

  function show({ bundle: shown, draft, found }: Subject, isOn: boolean): void {
    editor = new Editor(shown, {
      compute: computeOnWorker,
      createPlayback: (story) => createReplayPlayback(story, computeOnWorker),
      save: (story) => drafts.save(story),
      latest: Math.floor(run.at / SECOND + EXTRA_SECONDS_MAX - present(shown.own, "a user's own story").story.origin),
    });
    if (draft !== undefined) editor.replace(draft);
    const first = editor.state.draft.captions[0];
    if (first !== undefined) editor.select(first.id);
    const onChange = (masks: boolean): void => {
      const written = annotationOf(editor.state.draft);
      if (masks) void masked(run, bundle, written).then((subject) => show(subject, true));
      else show({ bundle, draft: written, found }, false);
    };
    page?.unmount();
    page = renderRoot(
      root,
      <EditorContext value={editor}>
        <EditorPage related={related} masking={{ found, isOn, onChange }} />
      </EditorContext>,
    );
  }

  show(await masked(run, bundle, saved), true);
  document.documentElement.dataset["view"] = "story";
  addEventListener("keydown", (event) => onKey(editor, event));
  onDroppedFile((file) => void openFile(file));
}

async function masked(given: SharedRun, bundle: StoryBundle, draft: TimedAnnotation | undefined): Promise<Subject> {
  try {
    const { run, masked: found } = await withMasks({ ...given, story: draft ?? given.story }, computeOnWorker);
    if (found.length === 0) return { bundle, draft, found };
    const result = await bundleOfRun(run, computeOnWorker);
    if (!result.ok) throw new Error(describeFileProblem(currentLang(), result.problem));
    return { bundle: result.value, draft: draft && result.value.own?.story, found };
  } catch (error) {
    return { bundle, draft, found: error as Error };
  }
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
