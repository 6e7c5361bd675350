/** The Embed dialog: options and the snippet on one side, a live preview on the other. */
import { createElement, type ReactNode, useId, useState } from "react";
import { controlStoryId } from "../../../../engine/replay.ts";
import "../../../sdk/element.ts";
import { useLang } from "../../../i18n/store.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { Dialog } from "../../../shared/ui/dialog.tsx";
import { TextField } from "../../../shared/ui/field.tsx";
import { isLocal, siteUrl } from "../../../shared/url/site.ts";
import { CopyField } from "../copy-field.tsx";
import css from "./dialog.module.css";
import {
  DEFAULT_FOLDER,
  exportCommand,
  parseFolder,
  rememberedFolder,
  rememberFolder,
  siteRootsOf,
} from "./hosting.ts";
import { type SnippetKind, type SnippetOptions, KINDS, policyFor, snippetFor } from "./snippets.ts";
import { EMBED_MESSAGES } from "./messages.ts";

export interface EmbedSubject {
  readonly story: string | undefined;
  /** The scene on screen, counted from 1, if the story has scenes. */
  readonly scene: number | undefined;
  /** Only a live embed has the whole-stack view, so that is offered first. */
  readonly isStack?: boolean | undefined;
  readonly title: string;
  /** The title for an embed of the link. It differs if the story's title is not true of that run. */
  readonly linkTitle: string;
  /** The story's sliders, or the slider on screen with its value. */
  readonly controls: readonly { readonly name: string; readonly title: string; readonly value?: number | undefined }[];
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

type Strings = typeof EMBED_MESSAGES.en;

interface Opening {
  readonly id: string;
  readonly label: string;
  /** What the preview shows. Null while its link is being made, or if there can be none. */
  readonly named: SnippetOptions["named"] | null;
}

export function EmbedDialog(props: Props) {
  const { story, scene, asStory, onClose } = props;
  const [lang, site] = [useLang(), new URL(".", siteUrl("")).href];
  const strings = EMBED_MESSAGES[lang];
  const openings = openingsOf(props, strings);
  const [openingId, setOpeningId] = useState(openings[0]?.id);
  const [place, setPlace] = useState(0);
  const [width, setWidth] = useState(0);
  const [prefersFile, setPrefersFile] = useState(false);
  const [typed, setTyped] = useState(() => rememberedFolder() ?? (isLocal(site) ? DEFAULT_FOLDER : site));
  const folders = useId();
  const [kind, folder] = [KINDS[place] ?? "HTML", parseFolder(typed)];
  const chosen = openings.findIndex(({ id }) => id === openingId);
  const named = openings[chosen]?.named ?? null;
  const [isStory, isTooLarge] = [openingId === "story", asStory.fragment === "too-large"];
  const file = isStory && (prefersFile || isTooLarge) ? asStory.fileName : null;
  const title =
    props.controls.find(({ name }) => name === named?.control)?.title ??
    (named?.story === undefined ? props.linkTitle : props.title);
  const shown =
    kind === "reveal.js" || kind === "Marp"
      ? { size: "talk", keys: "own", start: "still" }
      : kind === "iframe" && named?.story !== undefined && scene !== undefined
        ? { at: "poster" }
        : {};
  const changeFolder = (text: string): void => {
    setTyped(text);
    if (parseFolder(text) !== null) rememberFolder(text);
  };
  return (
    <Dialog title={strings.heading} close={strings.close} onClose={onClose}>
      <div className={css["sides"]}>
        <div className={css["decisions"]}>
          <Choice
            label={strings.opens}
            among={openings.map(({ label }) => label)}
            chosen={chosen}
            choose={(index) => setOpeningId(openings[index]?.id)}
          />
          {isStory && asStory.fragment === null && props.fragment !== null ? (
            <p className={css["late"]}>{strings.nothingToPlay}</p>
          ) : null}
          {isStory && isTooLarge ? <p role="status">{strings.tooLarge}</p> : null}
          {isStory && !isTooLarge ? (
            <Choice
              label={strings.carried}
              among={strings.carriers}
              chosen={Number(prefersFile)}
              choose={(index) => setPrefersFile(index === 1)}
            />
          ) : null}
          <Choice label={strings.written} among={KINDS} chosen={place} choose={setPlace} />
          <TextField
            label={strings.folder}
            what={strings.folderHint}
            problem={folder === null ? strings.badFolder : null}
            value={typed}
            list={folders}
            autoCapitalize="off"
            onChange={changeFolder}
          />
          <datalist id={folders}>
            {[DEFAULT_FOLDER, "lockstep/", site].map((url) => (
              <option key={url}>{url}</option>
            ))}
          </datalist>
          {props.children}
          {file === null ? null : (
            <div>
              <Button onClick={asStory.saveFile}>{strings.save(file)}</Button>
            </div>
          )}
          {folder === null ? null : <Instructions {...{ kind, site, folder, title, named, file }} />}
          {scene === undefined || story === undefined ? null : (
            <p>
              <a href={`${site}?present&story=${story}&lang=${lang}`}>{strings.present}</a> ·{" "}
              <a href={`${site}talk.html`} download>
                {strings.file}
              </a>
            </p>
          )}
        </div>
        <div className={css["result"]} data-phone={width === 1 ? "" : undefined}>
          <p>{isStory && isTooLarge ? strings.noPreview : strings.sees}</p>
          <Choice label={strings.width} among={strings.widths} chosen={width} choose={setWidth} />
          {/* The preview loads from this site, because the files may not be in their folder yet. */}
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

interface InstructionsProps extends Pick<Opening, "named"> {
  readonly kind: SnippetKind;
  /** This site's URL. */
  readonly site: string;
  readonly folder: string;
  readonly title: string;
  /** The name of the story file, if the snippet refers to one. */
  readonly file: string | null;
}

function Instructions({ kind, site, folder, title, named: linked, file }: InstructionsProps) {
  const lang = useLang();
  const strings = EMBED_MESSAGES[lang];
  const [chosenRoot, setChosenRoot] = useState<string>();
  const { roots, likely } = siteRootsOf(folder);
  const root = roots.find((one) => one === chosenRoot) ?? likely;
  const isExported = folder !== site;
  // An author cannot add a file to this site, so it goes next to the author's page.
  const named = file === null ? linked : { src: `${isExported ? folder : ""}${encodeURIComponent(file)}` };
  if (named === null) return null;
  const snippet = snippetFor(kind, { site: folder, isExported, lang, title, named });
  const source = file ?? named.story ?? (named.control && controlStoryId(named.control)) ?? `${site}#s=${named.s}`;
  const needsCommand = isExported || (file !== null && kind === "iframe");
  const command = isExported ? exportCommand(kind, source, folder, root) : exportCommand(kind, source, "./");
  return (
    <>
      {isExported && roots.length > 1 ? (
        <Choice
          label={strings.root}
          among={roots}
          chosen={roots.indexOf(root)}
          choose={(i) => setChosenRoot(roots[i])}
        />
      ) : null}
      {needsCommand ? <CopyField key={command} label={strings.command} content={command} rows={3} /> : null}
      <CopyField key={snippet} label={strings.line} content={snippet} rows={6} />
      {file !== null && !needsCommand ? <p>{strings.beside(file)}</p> : null}
      {!isExported && isLocal(site) ? <p>{strings.local}</p> : null}
      <p>{strings.notes[kind] ?? strings.fits}</p>
      <p>
        {strings.policy} <code>{policyFor(kind, { site: folder, named }).replaceAll("; ", ";\n")}</code>
      </p>
    </>
  );
}

/** A choice stays listed while its link is being made, so the selection does not jump. The first is the default. */
function openingsOf({ story, scene, controls, fragment, asStory, isStack }: Props, strings: Strings): Opening[] {
  const linked = (link: string | null) =>
    link === null || link === "too-large" ? null : { s: link.replace(/^s=/, "") };
  const moment = { id: "moment", label: strings.moment, named: linked(fragment) };
  const label = asStory.hasCaptions ? strings.captioned : strings.fromStart;
  const played = { id: "story", label, named: linked(asStory.fragment) };
  const sliders = controls.map(({ name, title, value }) => ({
    id: controlStoryId(name),
    label: strings.slider(title),
    named: { control: name, ...(value !== undefined && { value: String(value) }) },
  }));
  if (isStack === true) return [moment, played];
  if (story === undefined || asStory.hasCaptions) return [...sliders, played, moment];
  if (scene === undefined) return [played, moment, { id: "whole", label: strings.whole, named: { story } }];
  return [
    { id: "whole", label: strings.best, named: { story } },
    { id: "scene", label: strings.scene(scene), named: { story, at: `scene:${scene}` } },
    played,
    moment,
    ...sliders,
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
