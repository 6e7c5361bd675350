/** The controls above the editor's timeline: playback, the story's start and end, and adding a caption. */
import { inMicros } from "../../../engine/index.ts";
import { instantsOf } from "../../../engine/api/replay.ts";
import { useReplayPlayback } from "../../playback/replay/use.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Transport } from "../../views/story/controls/transport.tsx";
import { type Edge, isFull, rangeOf, withEdge, withTyped } from "./draft.ts";
import { secondsAt, useEditor, useEditorState } from "./editor.ts";
import { TimeField } from "./fields.tsx";
import { useEditorStrings } from "./messages.ts";
import { useSuggestions } from "./suggestions.ts";
import css from "./timeline.module.css";

export function Toolbar() {
  const messages = useEditorStrings();
  const editor = useEditor();
  const playback = useReplayPlayback();
  const draft = useEditorState((state) => state.draft);
  const suggestions = useSuggestions();
  /** Steps between captions and notable events. With Shift, it steps through every change on the stage. */
  const step = (direction: 1 | -1, isFine: boolean): void => {
    const { at, replay, chapter } = playback.state;
    const stops = isFine
      ? instantsOf(replay)
      : [...draft.captions, ...suggestions].map((caption) => inMicros(caption.at));
    editor.seek(
      direction > 0
        ? stops.reduce((next, stop) => (stop > at ? Math.min(next, stop) : next), chapter.to)
        : stops.reduce((last, stop) => (stop < at ? Math.max(last, stop) : last), chapter.from),
    );
  };
  return (
    <div className={css["toolbar"]}>
      <Transport
        play={{ "aria-keyshortcuts": "Space" }}
        steps={{
          back: { "aria-label": messages.before, onClick: ({ shiftKey }) => step(-1, shiftKey) },
          next: { "aria-label": messages.after, onClick: ({ shiftKey }) => step(1, shiftKey) },
        }}
      />
      <div className={css["span"]}>
        <EdgeField edge="start" />
        <EdgeField edge="end" />
      </div>
      <Button
        disabled={isFull(draft)}
        onClick={() => editor.add({ at: Math.min(draft.end, secondsAt(playback.state.at)), heading: "" })}
      >
        <span aria-hidden>+</span> {messages.addCaption}
      </Button>
    </div>
  );
}

function EdgeField({ edge }: { readonly edge: Edge }) {
  const [messages, editor] = [useEditorStrings(), useEditor()];
  const draft = useEditorState((state) => state.draft);
  return (
    <TimeField
      label={messages[edge]}
      value={draft[edge]}
      range={rangeOf(draft, edge, editor.latest)}
      typed={draft.typed?.[edge]}
      onChange={(seconds, typed) =>
        editor.edit({ ...withEdge(draft, edge, seconds), typed: withTyped(draft.typed, edge, typed) })
      }
    />
  );
}
