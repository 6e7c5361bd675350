/** The Embed dialog: the choices and the steps on one side, a live preview on the other. */
import { type ReactNode, useId, useState } from "react";
import { useMessages } from "../../../i18n/store.ts";
import { Dialog } from "../../../shared/ui/dialog.tsx";
import { TextField } from "../../../shared/ui/field.tsx";
import { useAsync } from "../../../shared/ui/use-async.ts";
import { Choice } from "./choice.tsx";
import css from "./dialog.module.css";
import { type Gif, GIF_HOSTS, type GifHost, GifSteps } from "./gif-steps.tsx";
import { parseFolder, rememberedFolder, rememberFolder, thisSite, usualFolder } from "./hosting.ts";
import { EMBED_MESSAGES } from "./messages.ts";
import { attributesOf, type Opening, type OwnFile } from "./opening.ts";
import { Preview } from "./preview.tsx";
import { KINDS, type SnippetKind, URL_ONLY } from "./snippets.ts";
import { Steps } from "./steps.tsx";

interface Props {
  /** The first is the default. */
  readonly openings: readonly Opening[];
  /** What the user must see before copying the code. */
  readonly children?: ReactNode;
  readonly footer?: ReactNode;
  /** Absent if the subject cannot be saved as an animation. */
  readonly gif?: Gif;
  /** The editor in this browser wrote the story, so its preview needs no label. */
  readonly isDraft?: boolean;
  readonly onClose: () => void;
}

const FORMATS = [...KINDS, ...GIF_HOSTS];

const noFile = async (): Promise<null> => null;

export function EmbedDialog({ openings, children, footer, gif, isDraft = false, onClose }: Props) {
  const messages = useMessages(EMBED_MESSAGES);
  const [openingId, setOpeningId] = useState(openings[0]?.id);
  const [kind, setKind] = useState<SnippetKind>("HTML");
  const [gifHost, setGifHost] = useState<GifHost>();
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
  const showsDraft = isDraft && makeFile !== undefined;
  const previewed = showsDraft && !(file instanceof Error) ? file : null;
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
      among={FORMATS}
      chosen={FORMATS.indexOf(gifHost ?? kind)}
      choose={(index) => {
        setGifHost(GIF_HOSTS[index - KINDS.length]);
        setKind(KINDS[index] ?? kind);
      }}
    />
  );
  const steps = (
    <>
      <FolderField kind={kind} text={folderText} onChange={setTyped} />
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
      {showsDraft && !usesFile && <p>{messages.labelled}</p>}
    </>
  );
  return (
    <Dialog title={messages.heading} close={messages.close} onClose={onClose}>
      <div className={css["sides"]}>
        <div className={css["decisions"]}>
          {format}
          {gifHost ? null : choices}
          {gifHost ? <GifSteps host={gifHost} title={openings[0]?.title ?? ""} gif={gif} /> : steps}
          {footer}
        </div>
        {gifHost ? null : <Preview {...{ kind, title, named, problem }} file={previewed} />}
      </div>
    </Dialog>
  );
}

interface FolderProps {
  readonly kind: SnippetKind;
  readonly text: string;
  readonly onChange: (text: string) => void;
}

function FolderField({ kind, text, onChange }: FolderProps) {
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
        what={(kind === URL_ONLY ? messages.urlOnly : messages).folderHint}
        problem={parseFolder(text) === null ? messages.badFolder : null}
        value={text}
        list={list}
        autoCapitalize="off"
        onChange={change}
      />
      <datalist id={list}>
        {[...new Set([...KINDS.map(usualFolder), thisSite()])].map((url) => (
          <option key={url}>{url}</option>
        ))}
      </datalist>
    </>
  );
}
