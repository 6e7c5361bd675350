/** The Embed dialog's live preview. It loads from this site, because the files are not in their folder yet. */
import { createElement, useState } from "react";
import "../../../sdk/element.ts";
import { useMessages } from "../../../i18n/store.ts";
import { Choice } from "./choice.tsx";
import css from "./dialog.module.css";
import { thisSite } from "./hosting.ts";
import { EMBED_MESSAGES } from "./messages.ts";
import type { Opening, OwnFile } from "./opening.ts";
import { isSlide, type SnippetKind } from "./snippets.ts";

interface Props extends Pick<Opening, "title" | "named" | "problem"> {
  readonly kind: SnippetKind;
  /** The file that readers will get instead of `named`. It is undefined while it is being made. */
  readonly file: OwnFile | null | undefined;
}

export function Preview({ kind, title, named, problem, file }: Props) {
  const messages = useMessages(EMBED_MESSAGES);
  const [width, setWidth] = useState(0);
  const source = file === null ? named : file && { src: file.name };
  const attributes = { ...(isSlide(kind) && { size: "talk", keys: "own", start: "still" }), ...source };
  return (
    <div className={css["result"]} data-phone={width === 1 ? "" : undefined}>
      <p>{problem === "too-large" && file === null ? messages.noPreview : messages.sees}</p>
      <Choice label={messages.width} among={messages.widths} chosen={width} choose={setWidth} />
      {source &&
        createElement(
          "lockstep-story",
          {
            key: JSON.stringify([attributes, width]),
            site: thisSite(),
            file: file ? new Blob([file.content]) : undefined,
            ...attributes,
          },
          <img alt={title} />,
        )}
    </div>
  );
}
