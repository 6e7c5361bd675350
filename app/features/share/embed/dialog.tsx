/** The Embed dialog: options and the snippet on one side, a live preview on the other. */
import { createElement, type ReactNode, useId, useState } from "react";
import "../../../sdk/element.ts";
import { useLang } from "../../../i18n/store.ts";
import { Dialog } from "../../../shared/ui/dialog.tsx";
import { isLocal, siteUrl } from "../../../shared/url/site.ts";
import { CopyField } from "../copy-field.tsx";
import css from "./dialog.module.css";
import { type SnippetOptions, KINDS, policyFor, snippetFor } from "./snippets.ts";
import { EMBED_MESSAGES } from "./messages.ts";

export interface EmbedSubject {
  readonly story: string | undefined;
  /** The scene on screen, counted from 1, if the story has scenes. */
  readonly scene: number | undefined;
  readonly title: string;
  /** The title for an embed of the link. It differs if the story's title is not true of that run. */
  readonly linkTitle: string;
}

interface Props extends EmbedSubject {
  /** The link to the current moment. Null while it is being made, or if it cannot be. */
  readonly fragment: string | null;
  /** The run as a story: with the author's captions, or else from its start to this moment. */
  readonly asStory: {
    readonly hasCaptions: boolean;
    /** Null while the link is being made, and "too-large" if only a file can hold the story. */
    readonly fragment: string | null;
    readonly fileName: string;
    readonly saveFile: () => void;
  };
  /** What the user must see before copying the link. */
  readonly children: ReactNode;
  readonly onClose: () => void;
}

export function EmbedDialog(props: Props) {
  const { story, scene, onClose } = props;
  const [lang, site] = [useLang(), new URL(".", siteUrl("")).href];
  const strings = EMBED_MESSAGES[lang];
  const startPoints = openingsOf(props, strings);
  const [startIndex, setStartIndex] = useState(0);
  const [place, setPlace] = useState(0);
  const [width, setWidth] = useState(0);
  const [kind, named] = [KINDS[place] ?? "HTML", startPoints[startIndex]?.named ?? null];
  const title = named?.s === undefined ? props.title : props.linkTitle;
  const snippet = named && snippetFor(kind, { site, lang, title, named });
  const shown =
    kind === "reveal.js"
      ? { size: "talk", keys: "own", start: "still" }
      : kind === "iframe" && scene !== undefined
        ? { at: "poster" }
        : {};
  return (
    <Dialog title={strings.heading} close={strings.close} onClose={onClose}>
      <div className={css["sides"]}>
        <div className={css["decisions"]}>
          <Choice
            label={strings.opens}
            among={startPoints.map(({ label }) => label)}
            chosen={startIndex}
            choose={setStartIndex}
          />
          <Choice label={strings.written} among={KINDS} chosen={place} choose={setPlace} />
          {props.children}
          {snippet === null ? null : <CopyField key={snippet} label={strings.line} content={snippet} rows={6} />}
          {isLocal(site) ? <p>{strings.local}</p> : null}
          <p>
            {strings.policy} <code>{policyFor(kind, site).replaceAll("; ", ";\n")}</code>
          </p>
          <p>{kind === "reveal.js" ? strings.deck : kind === "iframe" ? strings.plain : strings.fits}</p>
          {scene === undefined ? null : (
            <p>
              <a href={`${site}?present&story=${story}&lang=${lang}`}>{strings.present}</a> ·{" "}
              <a href={`${site}talk.html`} download>
                {strings.file}
              </a>
            </p>
          )}
        </div>
        <div className={css["result"]} data-phone={width === 1 ? "" : undefined}>
          <p>{strings.sees}</p>
          <Choice label={strings.width} among={strings.widths} chosen={width} choose={setWidth} />
          {named &&
            createElement(
              "lockstep-story",
              { key: JSON.stringify([shown, named, width]), site, ...shown, ...named },
              <img alt={title} />,
            )}
        </div>
      </div>
    </Dialog>
  );
}

/** The choice of the current moment stays listed while its link is being made, so the selection does not jump. */
function openingsOf(
  { story, scene, fragment }: Props,
  strings: typeof EMBED_MESSAGES.en,
): { label: string; named: SnippetOptions["named"] | null }[] {
  const moment = [{ label: strings.moment, named: fragment === null ? null : { s: fragment.replace(/^s=/, "") } }];
  if (story === undefined) return moment;
  if (scene === undefined) return [...moment, { label: strings.whole, named: { story } }];
  return [
    { label: strings.best, named: { story } },
    { label: strings.scene(scene), named: { story, at: `step:${scene}` } },
    ...moment,
  ];
}

interface ChoiceProps {
  readonly label: string;
  readonly among: readonly string[];
  readonly chosen: number;
  readonly choose: (place: number) => void;
}

function Choice({ label, among, chosen, choose }: ChoiceProps) {
  const name = useId();
  return (
    <fieldset className={css["choice"]}>
      <legend>{label}</legend>
      {among.map((one, i) => (
        <label key={one}>
          <input type="radio" name={name} checked={i === chosen} onChange={() => choose(i)} />
          {one}
        </label>
      ))}
    </fieldset>
  );
}
