/** Tells the author, wherever the story is published, which fields were refused and which captions are empty. */
import { type Account, nameIn } from "../../../engine/index.ts";
import { useReplayState } from "../../playback/replay/use.ts";
import { shorten } from "../../shared/shorten.ts";
import type { Draft } from "./draft.ts";
import { useEditorState } from "./editor.ts";
import { type EditorStrings, useEditorStrings } from "./messages.ts";

const QUOTED_MAX = 24;

/** Null if every field has been accepted. */
function describeRefused(
  { typed = {}, labels, captions }: Draft,
  messages: EditorStrings,
  account?: Account,
): string | null {
  const names: Record<string, string> = messages.fields;
  const quoted = (name: string, text: string): string => `${name} “${shorten(text, QUOTED_MAX)}”`;
  const fields = [
    ...Object.entries(typed)
      // A label only loses its outer spaces.
      .filter(([field, text]) => field in names || text.trim() !== (labels?.[field] ?? ""))
      .map(([field, text]) =>
        quoted(names[field] ?? messages.labelOf(account ? nameIn(account, field, "title") : field), text),
      ),
    ...captions.flatMap((caption, i) =>
      Object.entries(caption.typed ?? {}).map(([field, text]) =>
        quoted(messages.ofCaption(i + 1, names[field] ?? field), text),
      ),
    ),
  ];
  return fields.length === 0 ? null : messages.refused(fields);
}

/** Null if the story can be published without a remark. */
export function describeProblems(draft: Draft, messages: EditorStrings, account?: Account): string | null {
  const empty = draft.captions.flatMap(({ heading, text = "" }, i) => ((heading + text).trim() === "" ? i + 1 : []));
  const problems = [describeRefused(draft, messages, account), empty.length > 0 && messages.emptyCaptions(empty)];
  return problems.filter(Boolean).join(" ") || null;
}

export function Problems() {
  const text = describeProblems(
    useEditorState((state) => state.draft),
    useEditorStrings(),
    useReplayState(({ replay }) => replay.account),
  );
  return text === null ? null : (
    <p role="alert">
      <strong>{text}</strong>
    </p>
  );
}
