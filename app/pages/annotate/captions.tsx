/** The list of captions, with the fields of the selected one, and the suggestions. */
import { type ReactNode, useEffect, useRef } from "react";
import { ANNOTATION_LIMITS, type CaptionView, highlightsOf } from "../../../engine/api/annotate.ts";
import { nameIn } from "../../../engine/index.ts";
import { inMicros } from "../../../engine/index.ts";
import { useReplayPlayback, useReplayState } from "../../playback/replay/use.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Select } from "../../shared/ui/select.tsx";
import { SceneNumber } from "../../views/stage/timeline/scene-number.tsx";
import { changeOfView, shownView, viewsOf } from "./caption-view.ts";
import css from "./captions.module.css";
import { captionAt, type DraftCaption, withoutCaption, withTyped } from "./draft.ts";
import { useEditor, useEditorState } from "./editor.ts";
import { GrowingText, TimeField } from "./fields.tsx";
import { useEditorStrings } from "./messages.ts";
import { useFirstDraft, useSubject, useSuggestions, useTimeText } from "./suggestions.ts";

/** @param children the state of the saved draft */
export function Captions({ children }: { readonly children: ReactNode }) {
  const [messages, editor, timeText] = [useEditorStrings(), useEditor(), useTimeText()];
  const { draft, past, future, selected } = useEditorState((state) => state);
  const firstDraft = useFirstDraft();
  const { poster } = useReplayPlayback().story.script;
  const isEmpty = draft.captions.length === 0;
  return (
    <section className={css["captions"]} aria-label={messages.captions}>
      <div className={css["bar"]}>
        <h2>{messages.captions}</h2>
        <button
          type="button"
          data-undo
          aria-disabled={past.length === 0}
          aria-keyshortcuts="Control+Z"
          onClick={() => editor.undo()}
        >
          {messages.undo}
        </button>
        <button
          type="button"
          aria-disabled={future.length === 0}
          aria-keyshortcuts="Control+Shift+Z"
          onClick={() => editor.redo()}
        >
          {messages.redo}
        </button>
      </div>
      {children}
      <div className={css["list"]}>
        {isEmpty ? <p>{messages.none}</p> : null}
        {isEmpty && firstDraft.captions.length > 0 ? (
          <Button look="solid" onClick={() => editor.addFirstDraft(firstDraft)}>
            {messages.firstDraft(firstDraft.captions.length)}
          </Button>
        ) : null}
        <ol>
          {draft.captions.map((caption, i) =>
            caption.id === selected ? (
              <CaptionFields key={caption.id} caption={caption} n={i + 1} isPoster={caption.at === poster} />
            ) : (
              <li key={caption.id}>
                <button type="button" className={css["row"]} onClick={() => editor.select(caption.id)}>
                  <SceneNumber n={i + 1} /> <span>{caption.heading || messages.untitled}</span>{" "}
                  <small>
                    {caption.at === poster ? <b>{messages.poster} · </b> : null}
                    {timeText(caption.at)}
                  </small>
                </button>
              </li>
            ),
          )}
        </ol>
        <Suggestions />
      </div>
    </section>
  );
}

interface FieldsProps {
  readonly caption: DraftCaption;
  readonly n: number;
  readonly isPoster: boolean;
}

function CaptionFields({ caption, n, isPoster }: FieldsProps) {
  const [messages, editor] = [useEditorStrings(), useEditor()];
  const draft = useEditorState((state) => state.draft);
  const replay = useReplayState((state) => state.replay);
  const { id } = caption;
  const [item, heading] = [useRef<HTMLLIElement>(null), useRef<HTMLTextAreaElement>(null)];
  useEffect(() => {
    // A number on the timeline keeps the focus, so that it can be dragged or moved with the arrow keys.
    if (document.activeElement?.role === "slider" || !navigator.userActivation?.hasBeenActive) return;
    heading.current?.select();
    item.current?.scrollIntoView({ block: "nearest" });
  }, [item, heading]);
  const text = (name: "heading" | "text" | "note") => ({
    label: messages[name],
    limit: ANNOTATION_LIMITS[name],
    value: caption[name] ?? "",
    typed: caption.typed?.[name],
    onChange: (value: string, typed?: string) =>
      editor.change(id, { [name]: value, typed: withTyped(caption.typed, name, typed) }),
  });
  const nameOf = (part: string): string =>
    messages.parts[part] ??
    (replay.servers.some((server) => server.id === part)
      ? messages.server(nameIn(replay.account, part, "title"))
      : messages.client(part));
  const views = viewsOf(replay, useSubject());
  const shown = shownView(caption, draft, views);
  const remove = (): void => {
    editor.edit(withoutCaption(draft, id));
    document.querySelector<HTMLElement>("[data-undo]")?.focus();
  };
  return (
    <li ref={item}>
      <div className={css["open"]} role="group" aria-label={messages.caption(n)}>
        <SceneNumber n={n} present />
        <GrowingText
          ref={heading}
          {...text("heading")}
          bare
          placeholder={messages.heading}
          className={css["heading"]}
        />
        <GrowingText {...text("text")} bare placeholder={messages.more} className={css["wide"]} />
        <GrowingText {...text("note")} className={css["note"]} />
        <div className={css["settings"]}>
          <TimeField
            label={messages.at}
            value={caption.at}
            range={[draft.start, draft.end]}
            problemWith={(at) => (captionAt(withoutCaption(draft, id), at) ? messages.occupied : null)}
            typed={caption.typed?.["at"]}
            onChange={(at, typed) => editor.change(id, { at, typed: withTyped(caption.typed, "at", typed) })}
          />
          <Select
            label={messages.highlight}
            value={caption.highlight ?? ""}
            options={[
              { value: "", text: messages.nothing },
              ...highlightsOf(replay, shown).map((value) => ({ value, text: nameOf(value) })),
            ]}
            onChange={(highlight) => editor.change(id, { highlight })}
          />
          {views.length < 2 ? null : (
            <Select
              label={messages.show}
              value={shown}
              options={views.map((value) => ({ value, text: messages.views[value] }))}
              onChange={(show) => editor.change(id, changeOfView(replay, caption, show as CaptionView))}
            />
          )}
        </div>
        <div className={css["actions"]}>
          <button
            type="button"
            className={css["link"]}
            aria-disabled={isPoster}
            title={messages.aboutPoster}
            onClick={() => isPoster || editor.edit({ ...draft, poster: caption.at })}
          >
            {isPoster ? messages.isPoster : messages.makePoster}
          </button>
          <button type="button" className={css["link"]} onClick={remove}>
            {messages.remove}
          </button>
        </div>
      </div>
    </li>
  );
}

function Suggestions() {
  const [messages, editor, timeText, suggestions] = [useEditorStrings(), useEditor(), useTimeText(), useSuggestions()];
  if (suggestions.length === 0) return null;
  return (
    <div className={css["suggestions"]} role="group" aria-label={messages.suggested}>
      <h3>{messages.suggested}</h3>
      {suggestions.map((caption) => (
        <div key={caption.at}>
          <button type="button" className={css["row"]} onClick={() => editor.seek(inMicros(caption.at))}>
            <span>{caption.heading}</span> <small>{timeText(caption.at)}</small>
          </button>
          <button
            type="button"
            className={css["link"]}
            aria-label={messages.addSuggested(caption.heading, timeText(caption.at))}
            onClick={() => editor.add(caption)}
          >
            + {messages.add}
          </button>
        </div>
      ))}
    </div>
  );
}
