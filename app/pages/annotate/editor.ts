/** The editor's state: the draft with its undo history, and a playback of the story that the draft describes. */
import { createContext, use } from "react";
import { useStore } from "zustand";
import { createStore, type StoreApi } from "zustand/vanilla";
import {
  type Caption,
  needsFigure,
  needsStack,
  ownStory,
  recordedPlot,
  type TimedAnnotation,
  withValidLabels,
} from "../../../engine/api/annotate.ts";
import { inMicros, type Micros, present, type RunRecording, SECOND } from "../../../engine/index.ts";
import type { Replay } from "../../../engine/api/replay.ts";
import { messageOf } from "../../playback/engine/engine.ts";
import { wholeRecording } from "../../playback/own-story.ts";
import type { Compute, StoryBundle } from "../../playback/playback.ts";
import type { ReplayPlayback } from "../../playback/replay/controls.ts";
import type { DraftText } from "../../shared/link/saved-drafts.ts";
import { annotationOf, captionAt, type Draft, type DraftCaption, draftOf, textOf, withCaption } from "./draft.ts";
import type { FirstDraft } from "../../views/figure/first-draft.ts";
import { loadViewsFor } from "../../views/story/lazy-views.ts";

const UNDO_MAX = 200;

type StoryRecording = RunRecording & { readonly view: object; readonly story: TimedAnnotation };

export interface EditorState {
  readonly draft: Draft;
  readonly past: readonly Draft[];
  readonly future: readonly Draft[];
  /** The id of the caption whose fields are open. */
  readonly selected: number | null;
  /** While the run is simulated again for a new start or end, this still plays the previous draft. */
  readonly playback: ReplayPlayback;
  /** Null until the draft has been changed or restored. */
  readonly isSaved: boolean | null;
  /** The draft was read from storage, and has not been edited here since. */
  readonly isRestored: boolean;
  readonly failure: string | null;
}

export interface EditorOptions {
  readonly compute: Compute;
  readonly createPlayback: (bundle: StoryBundle) => ReplayPlayback;
  /** @returns whether the draft was stored */
  readonly save: (text: DraftText) => boolean;
  /** Makes the next save keep the stored text as a draft of its own. */
  readonly setAside: () => void;
  /** Receives each version of the story that may leave the editor. */
  readonly onPublish: (run: StoryRecording) => void;
  /** How far the run may be simulated, in seconds on the story's clock. */
  readonly latest: number;
}

export class Editor {
  readonly store: StoreApi<EditorState>;
  readonly latest: number;
  readonly #options: EditorOptions;
  readonly #first: StoryBundle;
  #replay: { readonly span: string; readonly result: Replay | Promise<Replay> };
  #recording: { readonly replay: Replay; readonly result: Promise<RunRecording> } | null = null;
  /** Consecutive edits of the same kind, such as typing in one field, are one undo step. */
  #lastEdit: string | undefined;
  #nextId: number;
  /** Undoing one of these drafts would discard the work of another visit or tab. */
  readonly #loaded = new WeakSet<Draft>();

  /** @param bundle a user's own story */
  constructor(bundle: StoryBundle, options: EditorOptions) {
    const draft = draftOf(present(bundle.own, "a user's own story").story);
    [this.#first, this.#options, this.latest] = [bundle, options, options.latest];
    this.#replay = { span: spanOf(bundle, draft), result: bundle.replay };
    this.#nextId = draft.captions.length;
    const playback = this.#playbackOf(bundle, inMicros(draft.captions[0]?.at ?? draft.poster ?? 0));
    const selected = draft.captions[0]?.id ?? null;
    this.store = createStore<EditorState>(() => ({
      draft,
      past: [],
      future: [],
      selected,
      playback,
      isSaved: null,
      isRestored: false,
      failure: null,
    }));
  }

  get state(): EditorState {
    return this.store.getState();
  }

  /** @param kind set it to merge this edit with the previous one of the same kind */
  edit(draft: Draft, kind?: string): void {
    if (draft === this.state.draft) return;
    this.#push(draft, kind);
    this.save();
  }

  save(): void {
    this.store.setState({ isSaved: this.#options.save(textOf(this.state.draft)), isRestored: false });
  }

  /** Ends a drag or a visit to a field, so that the next edit is a new undo step. */
  endEdit(): void {
    this.#lastEdit = undefined;
  }

  replace(text: DraftText): void {
    this.edit(this.#draftOf(text));
  }

  /** Shows a saved draft. Saving it again could overwrite what another tab has written meanwhile. */
  load(text: DraftText): void {
    this.#push(this.#draftOf(text), "load");
    this.#loaded.add(this.state.draft);
    this.store.setState({ isSaved: true, isRestored: true });
  }

  /** Goes back to the text that the story came with, after its draft has been deleted. */
  discard(): void {
    this.#push(this.#draftOf(present(this.#first.own, "a user's own story").story));
    this.store.setState({ isSaved: null, isRestored: false });
  }

  undo(): void {
    const { draft, past, future } = this.state;
    if (this.#loaded.has(draft)) this.#options.setAside();
    this.#restore(past.at(-1), past.slice(0, -1), [draft, ...future]);
  }

  redo(): void {
    const { draft, past, future } = this.state;
    this.#restore(future[0], [...past, draft], future.slice(1));
  }

  /** If there is already a caption at that moment, it is opened instead. */
  add(caption: Caption): void {
    const id = captionAt(this.state.draft, caption.at)?.id ?? this.#nextId++;
    if (this.state.draft.captions.every((other) => other.id !== id))
      this.edit(withCaption(this.state.draft, { ...caption, id }));
    this.select(id);
  }

  /** Adds a first draft in one undo step. The poster moves back to the caption that describes it. */
  addFirstDraft({ title, captions, ...span }: Pick<FirstDraft, "captions"> & Partial<FirstDraft>): void {
    let draft: Draft = { ...this.state.draft, ...span, title: this.state.draft.title || title };
    for (const caption of captions) draft = withCaption(draft, { ...caption, id: this.#nextId++ });
    const { poster = draft.end } = draft;
    this.edit({ ...draft, poster: (draft.captions.findLast(({ at }) => at <= poster) ?? draft.captions[0])?.at });
    if (draft.captions[0] !== undefined) this.select(draft.captions[0].id);
  }

  change(id: number, fields: Partial<DraftCaption>): void {
    const { draft } = this.state;
    const caption = draft.captions.find((one) => one.id === id);
    if (caption === undefined) return;
    this.edit(withCaption(draft, { ...caption, ...fields }), `${id} ${Object.keys(fields).join()}`);
    this.select(id);
  }

  /** Opens a caption's fields, and shows its moment. */
  select(id: number): void {
    const caption = this.state.draft.captions.find((one) => one.id === id);
    if (caption === undefined) return;
    this.store.setState({ selected: id });
    this.seek(inMicros(caption.at));
  }

  /** @param at on the story's clock */
  seek(at: Micros): void {
    const { playback } = this.state;
    playback.pause();
    void playback.seek(playback.story.startsAt + at);
  }

  /** The run with the draft's captions, for a link or a file. */
  async recording(): Promise<StoryRecording> {
    const [{ draft }, replay] = [this.state, await this.#replay.result];
    if (this.#recording?.replay !== replay)
      this.#recording = { replay, result: wholeRecording(this.#bundleOf(draft, replay), this.#options.compute) };
    const { view } = this.state.playback.info();
    return { ...(await this.#recording.result), view, story: withValidLabels(annotationOf(draft), replay) };
  }

  /** The recording, for a link or a file that is to lead back to this draft. */
  async publish(): Promise<StoryRecording> {
    const run = await this.recording();
    this.#options.onPublish(run);
    return run;
  }

  #draftOf(text: DraftText): Draft {
    this.#nextId = Math.max(this.#nextId, text.captions?.length ?? 0);
    return draftOf(text);
  }

  #push(draft: Draft, kind?: string): void {
    const { draft: before, past } = this.state;
    const isMerged = kind !== undefined && kind === this.#lastEdit;
    this.#lastEdit = kind;
    this.#show({ draft, past: isMerged ? past : [...past, before].slice(-UNDO_MAX), future: [] });
  }

  #restore(draft: Draft | undefined, past: readonly Draft[], future: readonly Draft[]): void {
    if (draft === undefined) return;
    const changed = draft.captions.find((caption) => !this.state.draft.captions.includes(caption));
    this.endEdit();
    this.#show({ draft, past, future });
    this.save();
    if (changed !== undefined) this.select(changed.id);
  }

  #show(next: Pick<EditorState, "draft" | "past" | "future">): void {
    const { draft } = next;
    this.store.setState({ ...next, failure: null });
    if (spanOf(this.#first, draft) !== this.#replay.span) void this.#record(draft);
    else if (!(this.#replay.result instanceof Promise)) this.#play(this.#replay.result);
  }

  async #record(draft: Draft): Promise<void> {
    const plot = this.#plotOf(draft);
    const request = {
      span: spanOf(this.#first, draft),
      result: this.#options.compute((engine) => engine.recordReplay(plot, [])),
    };
    this.#replay = request;
    try {
      const [replay] = await Promise.all([request.result, loadViewsFor(plot)]);
      if (this.#replay !== request) return;
      this.#replay = { ...request, result: replay };
      this.#play(replay);
    } catch (error) {
      if (this.#replay === request) this.store.setState({ failure: messageOf(error) });
    }
  }

  #play(replay: Replay): void {
    const { draft, playback } = this.state;
    playback.pause();
    this.store.setState({ playback: this.#playbackOf(this.#bundleOf(draft, replay), playback.state.at) });
  }

  #playbackOf(bundle: StoryBundle, at: Micros): ReplayPlayback {
    const playback = this.#options.createPlayback(bundle);
    playback.pause();
    void playback.seek(bundle.story.startsAt + at);
    return playback;
  }

  #plotOf(draft: Draft) {
    const { spec, recorded } = this.#first.story;
    return recordedPlot({ spec, commands: recorded?.commands ?? [], ...this.#first.own?.branches }, draft);
  }

  #bundleOf(draft: Draft, replay: Replay): StoryBundle {
    const story = withValidLabels(annotationOf(draft), replay);
    return {
      story: ownStory(this.#plotOf(draft), story, replay, this.#first.story.script.staging?.isPaper),
      replay,
      own: { branches: this.#first.own?.branches ?? {}, story },
    };
  }
}

/** What decides the replay. */
const spanOf = ({ story: { spec } }: StoryBundle, draft: Draft): string =>
  [draft.origin, draft.start, draft.end, needsStack(spec, draft), needsFigure(draft)].join();

/** The first whole millisecond at or after a time, in seconds. By then, an event at that time has happened. */
export const secondsAt = (at: Micros): number => Math.ceil(at / (SECOND / 1_000)) / 1_000;

export const EditorContext = createContext<Editor | null>(null);

export function useEditor(): Editor {
  return present(use(EditorContext), "an EditorContext around this component");
}

export function useEditorState<Value>(select: (state: EditorState) => Value): Value {
  return useStore(useEditor().store, select);
}
