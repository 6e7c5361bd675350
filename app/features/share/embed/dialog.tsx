/** The Embed dialog: the choices and the steps on one side, a live preview on the other. */
import { createElement, type ReactNode, useId, useState } from "react";
import "../../../sdk/element.ts";
import { useMessages } from "../../../i18n/store.ts";
import { Dialog } from "../../../shared/ui/dialog.tsx";
import { TextField } from "../../../shared/ui/field.tsx";
import { useAsync } from "../../../shared/ui/use-async.ts";
import { Choice } from "./choice.tsx";
import css from "./dialog.module.css";
import { parseFolder, rememberedFolder, rememberFolder, thisSite, usualFolder } from "./hosting.ts";
import { EMBED_MESSAGES } from "./messages.ts";
import { attributesOf, type Opening, type OwnFile } from "./opening.ts";
import { type Gif, ReadmeSteps } from "./readme-steps.tsx";
import { isSlide, KINDS, type SnippetKind } from "./snippets.ts";
import { Steps } from "./steps.tsx";

interface Props {
  /** The first is the default. */
  readonly openings: readonly Opening[];
  /** What the user must see before copying the code. */
  readonly children?: ReactNode;
  readonly footer?: ReactNode;
  /** Absent if the subject cannot be saved as an animation. */
  readonly gif?: Gif;
  readonly onClose: () => void;
}

/** This is no kind of snippet, because it needs neither a kit nor a preview. */
const README = "GitHub README";

const noFile = async (): Promise<null> => null;

export function EmbedDialog({ openings, children, footer, gif, onClose }: Props) {
  const messages = useMessages(EMBED_MESSAGES);
  const [openingId, setOpeningId] = useState(openings[0]?.id);
  const [kind, setKind] = useState<SnippetKind>("HTML");
  const [isReadme, setReadme] = useState(false);
  const [prefersFile, setPrefersFile] = useState<boolean>();
  const [typed, setTyped] = useState(rememberedFolder);
  const folderText = typed ?? usualFolder(kind);
  const folder = parseFolder(folderText);
  const chosen = openings.findIndex(({ id }) => id === openingId);
  const opening = openings[chosen];
  const { title = "", problem, makeFile, switches = [] } = opening ?? {};
  const [isOn, setOn] = useState({ terminal: false, services: false });
  const named = opening === undefined ? null : attributesOf(opening, kind, isOn);
  const isTooLarge = problem === "too-large";
  const usesFile = makeFile !== undefined && (isTooLarge || (prefersFile ?? folder !== thisSite()));
  const file = useAsync<OwnFile | null>(usesFile ? makeFile : noFile);
  const choices = (
    <>
      {openings.length > 1 && (
        <Choice
          label={messages.opens}
          among={openings.map(({ label }) => label)}
          chosen={chosen}
          choose={(index) => setOpeningId(openings[index]?.id)}
        />
      )}
      {switches.map((name) => (
        <label key={name}>
          <input type="checkbox" checked={isOn[name]} onChange={() => setOn({ ...isOn, [name]: !isOn[name] })} />{" "}
          {messages.switches[name]}
        </label>
      ))}
      {problem && <p role="status">{isTooLarge ? messages.tooLarge : messages.nothingToPlay}</p>}
    </>
  );
  const format = (
    <Choice
      label={messages.written}
      among={[...KINDS, README]}
      chosen={isReadme ? KINDS.length : KINDS.indexOf(kind)}
      choose={(index) => {
        setReadme(index === KINDS.length);
        setKind(KINDS[index] ?? kind);
      }}
    />
  );
  const steps = (
    <>
      <FolderField text={folderText} onChange={setTyped} />
      {children}
      {file instanceof Error && <p role="alert">{file.message}</p>}
      {folder !== null && file !== undefined && !(file instanceof Error) && (
        <Steps {...{ kind, folder, title, named, file }} />
      )}
      {makeFile && !isTooLarge && (
        <Choice
          label={messages.carried}
          among={messages.carriers}
          chosen={Number(usesFile)}
          choose={(index) => setPrefersFile(index === 1)}
        />
      )}
    </>
  );
  return (
    <Dialog title={messages.heading} close={messages.close} onClose={onClose}>
      <div className={css["sides"]}>
        <div className={css["decisions"]}>
          {format}
          {isReadme ? null : choices}
          {isReadme ? <ReadmeSteps title={openings[0]?.title ?? ""} gif={gif} /> : steps}
          {footer}
        </div>
        {isReadme ? null : <Preview {...{ kind, title, named, problem }} />}
      </div>
    </Dialog>
  );
}

function FolderField({ text, onChange }: { readonly text: string; readonly onChange: (text: string) => void }) {
  const messages = useMessages(EMBED_MESSAGES);
  const list = useId();
  const change = (typed: string): void => {
    onChange(typed);
    if (parseFolder(typed) !== null) rememberFolder(typed);
  };
  return (
    <>
      <TextField
        label={messages.folder}
        what={messages.folderHint}
        problem={parseFolder(text) === null ? messages.badFolder : null}
        value={text}
        list={list}
        autoCapitalize="off"
        onChange={change}
      />
      <datalist id={list}>
        {[...new Set(KINDS.map(usualFolder)), thisSite()].map((url) => (
          <option key={url}>{url}</option>
        ))}
      </datalist>
    </>
  );
}

interface PreviewProps extends Pick<Opening, "title" | "named" | "problem"> {
  readonly kind: SnippetKind;
}

/** The preview loads from this site, because the files are not in their folder yet. */
function Preview({ kind, title, named, problem }: PreviewProps) {
  const messages = useMessages(EMBED_MESSAGES);
  const [width, setWidth] = useState(0);
  const attributes = { ...(isSlide(kind) && { size: "talk", keys: "own", start: "still" }), ...named };
  return (
    <div className={css["result"]} data-phone={width === 1 ? "" : undefined}>
      <p>{problem === "too-large" ? messages.noPreview : messages.sees}</p>
      <Choice label={messages.width} among={messages.widths} chosen={width} choose={setWidth} />
      {named &&
        createElement(
          "lockstep-story",
          { key: JSON.stringify([attributes, width]), site: thisSite(), ...attributes },
          <img alt={title} />,
        )}
    </div>
  );
}
