/** Embed: two decisions and the line on one side, the real thing on the other. */
import { createElement, type ReactNode, useId, useRef, useState } from "react";
import "../../../sdk/element.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { Dialog } from "../../../shared/ui/dialog.tsx";
import { isLocal } from "../../../shared/ui/is-local.ts";
import css from "./dialog.module.css";
import { type Embedded, KINDS, lineFor, policyFor } from "./lines.ts";
import { WORDS } from "./messages.ts";

export interface Props extends Omit<Embedded, "named"> {
  readonly story: string | undefined;
  /** The one shown, from 1, where the story has scenes. */
  readonly scene?: number;
  /** To the moment shown. */
  readonly link: string | null;
  /** For an embed of the link, if the story's title is not true of that run. */
  readonly linkTitle?: string;
  /** What must be decided before the link is handed on. */
  readonly children?: ReactNode;
  readonly onClose: () => void;
}

export default function EmbedDialog(props: Props) {
  const { site, lang, story, scene, onClose } = props;
  const words = WORDS[lang];
  const openings = openingsOf(props);
  const [opening, setOpening] = useState(0);
  const [place, setPlace] = useState(0);
  const [width, setWidth] = useState(0);
  const [kind, named] = [KINDS[place] ?? "HTML", openings[opening]?.named ?? {}];
  const title = named.s === undefined ? props.title : (props.linkTitle ?? props.title);
  const line = lineFor(kind, { ...props, title, named });
  const shown =
    kind === "reveal.js"
      ? { size: "talk", keys: "own", start: "still" }
      : kind === "iframe" && scene !== undefined
        ? { at: "poster" }
        : {};
  return (
    <Dialog title={words.heading} close={words.close} onClose={onClose}>
      <div className={css["sides"]}>
        <div className={css["decisions"]}>
          <Choice label={words.opens} among={openings.map(({ label }) => label)} chosen={opening} choose={setOpening} />
          <Choice label={words.written} among={KINDS} chosen={place} choose={setPlace} />
          {props.children}
          <Line key={line} line={line} lang={lang} />
          {isLocal(site) ? <p>{words.local}</p> : null}
          <p>
            {words.policy} <code>{policyFor(kind, site).replaceAll("; ", ";\n")}</code>
          </p>
          <p>{kind === "reveal.js" ? words.deck : kind === "iframe" ? words.plain : words.fits}</p>
          {scene === undefined ? null : (
            <p>
              <a href={`${site}?present&story=${story}&lang=${lang}`}>{words.present}</a> ·{" "}
              <a href={`${site}talk.html`} download>
                {words.file}
              </a>
            </p>
          )}
        </div>
        <div className={css["result"]} data-phone={width === 1 ? "" : undefined}>
          <p>{words.sees}</p>
          <Choice label={words.width} among={words.widths} chosen={width} choose={setWidth} />
          {createElement(
            "lockstep-story",
            { key: JSON.stringify([shown, named, width]), site, ...shown, ...named },
            <img alt={title} />,
          )}
        </div>
      </div>
    </Dialog>
  );
}

function openingsOf({ story, scene, link, lang }: Props): { label: string; named: Embedded["named"] }[] {
  const words = WORDS[lang];
  const moment = link === null ? [] : [{ label: words.moment, named: { s: link.replace(/^.*#s=/, "") } }];
  if (story === undefined) return moment;
  if (scene === undefined) return [...moment, { label: words.whole, named: { story } }];
  return [
    { label: words.best, named: { story } },
    { label: words.scene(scene), named: { story, at: `step:${scene}` } },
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

function Line({ line, lang }: { readonly line: string; readonly lang: Props["lang"] }) {
  const words = WORDS[lang];
  const field = useRef<HTMLTextAreaElement>(null);
  const [said, say] = useState("");
  const copy = async (): Promise<void> => {
    field.current?.select();
    await navigator.clipboard.writeText(line);
    say(words.copied);
  };
  return (
    <div className={css["line"]}>
      <textarea ref={field} aria-label={words.line} readOnly rows={6} value={line} />
      <Button look="solid" onClick={() => void copy().catch(() => say(words.select))}>
        {words.copy}
      </Button>
      <span role="status">{said}</span>
    </div>
  );
}
