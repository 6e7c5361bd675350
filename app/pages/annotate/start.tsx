/** Starts the editor (`?annotate`), in which a writer adds a title and captions to a run. */
import { isEqual, present, SECOND } from "../../../engine/index.ts";
import type { MaskChoiceProps } from "../../features/share/mask-choice.tsx";
import { currentLang } from "../../i18n/store.ts";
import { computeOnWorker } from "../../playback/engine/loader.ts";
import { withMasks } from "../../playback/outgoing.ts";
import { bundleOfRun } from "../../playback/own-story.ts";
import type { StoryBundle } from "../../playback/playback.ts";
import { createReplayPlayback } from "../../playback/replay/create.ts";
import { EXTRA_SECONDS_MAX } from "../../shared/link/annotation-schema.ts";
import type { SharedRun } from "../../shared/link/link.ts";
import { type DraftText, SavedDrafts } from "../../shared/link/saved-drafts.ts";
import { onDroppedFile } from "../../shared/ui/dropped-files.ts";
import { setUnsaved } from "../../shared/unsaved.ts";
import { renderRoot } from "../../views/boundary/error-boundary.tsx";
import { describeFileProblem } from "../../views/file-problem.ts";
import { openFile } from "../open-file.ts";
import { textOf } from "./draft.ts";
import { Editor, EditorContext } from "./editor.ts";
import { EditorPage } from "./page.tsx";

/** A run, and its story without any draft. */
interface Subject {
  readonly run: SharedRun;
  readonly bundle: StoryBundle;
}

/**
 * The editor shows the masked run, because that is what readers get, and because suggested captions quote it.
 *
 * @param bundle the run's story, without any draft
 */
export async function startEditor(root: HTMLElement, run: SharedRun, bundle: StoryBundle): Promise<void> {
  const given = { run, bundle };
  const { found, ...masked } = await maskedSubject(given);
  const drafts = new SavedDrafts(run, masked.run);
  let editor: Editor;
  let page: ReturnType<typeof renderRoot> | undefined;
  let isMasking = true;

  /** A draft may have been written beside the secrets, and may quote them. */
  async function maskedText(text: DraftText): Promise<DraftText> {
    if (!isMasking || masked.run === run) return text;
    const { typed: _typed, ...story } = text;
    return { ...text, ...(await withMasks({ ...run, story }, computeOnWorker)).run.story };
  }

  async function setMasking(isOn: boolean): Promise<void> {
    isMasking = isOn;
    const { draft, isSaved } = editor.state;
    const text = await maskedText(textOf(draft));
    show((next) => isSaved === null || next.replace(text));
  }

  async function adopt(text: DraftText): Promise<void> {
    // The other draft's comparison names a branch of its own run.
    const { end, compared } = editor.state.draft;
    const adopted = await maskedText({ ...text, end: Math.max(text.end, end), compared });
    drafts.setAside();
    editor.replace(adopted);
  }

  function show(restore: (editor: Editor) => unknown): void {
    const { bundle: shown } = isMasking ? masked : given;
    editor = new Editor(shown, {
      compute: computeOnWorker,
      createPlayback: (story) => createReplayPlayback(story, computeOnWorker),
      save: (text) => drafts.save(text),
      setAside: () => drafts.setAside(),
      onPublish: (published) => drafts.addLink(published),
      latest: Math.floor(run.at / SECOND + EXTRA_SECONDS_MAX - present(shown.own, "a user's own story").story.origin),
    });
    editor.store.subscribe(({ isSaved }) => setUnsaved(drafts, isSaved === false));
    restore(editor);
    const { captions, show: view } = editor.state.draft;
    // A figure is whole only at its last caption.
    const first = captions.at(view === "figure" ? -1 : 0);
    if (first !== undefined) editor.select(first.id);
    page?.unmount();
    page = renderRoot(
      root,
      <EditorContext value={editor}>
        <EditorPage
          drafts={drafts}
          onUse={(text) => void adopt(text)}
          masking={{ found, isOn: isMasking, onChange: (isOn) => void setMasking(isOn) }}
        />
      </EditorContext>,
    );
  }

  /** Shows what another tab, or a later page of this one, has written. Edits that could not be saved stay. */
  async function follow(): Promise<void> {
    const latest = drafts.changed();
    const text = latest && (await maskedText(latest));
    if (text === undefined || editor.state.isSaved === false || !isEqual(latest, drafts.changed())) return;
    drafts.own();
    editor.load(text);
  }

  const saved = drafts.own();
  const restored = saved && (await maskedText(saved));
  drafts.addLink(masked.run);
  show((next) => restored && next.load(restored));
  document.documentElement.dataset["view"] = "story";
  addEventListener("keydown", (event) => onKey(editor, event));
  addEventListener("storage", () => void follow());
  addEventListener("pageshow", () => void follow());
  onDroppedFile((file) => void openFile(file));
}

async function maskedSubject(given: Subject): Promise<Subject & Pick<MaskChoiceProps, "found">> {
  try {
    const { run, masked: found } = await withMasks(given.run, computeOnWorker);
    if (found.length === 0) return { ...given, found };
    const result = await bundleOfRun(run, computeOnWorker);
    if (!result.ok) throw new Error(describeFileProblem(currentLang(), result.problem));
    return { run, bundle: result.value, found };
  } catch (error) {
    return { ...given, found: error as Error };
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
