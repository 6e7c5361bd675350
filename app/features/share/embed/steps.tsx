/** What the user does with the choices of the Embed dialog: download, unzip and paste. */
import { useState } from "react";
import { useLang, useMessages } from "../../../i18n/store.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { saveFile } from "../../../shared/ui/save-file.ts";
import { isLocal } from "../../../shared/url/site.ts";
import { CopyField } from "../copy-field.tsx";
import { useExportJob } from "../use-export-job.ts";
import { Choice } from "./choice.tsx";
import css from "./dialog.module.css";
import { exportCommand, placeOf, projectPath, siteRootsOf, sourceOf, thisSite } from "./hosting.ts";
import { EMBED_MESSAGES } from "./messages.ts";
import type { Opening, OwnFile } from "./opening.ts";
import {
  type EmbedAttributes,
  entryFileOf,
  iframeHeight,
  needsNoScript,
  isRelative,
  policyFor,
  type Setup,
  setupFor,
  type SnippetKind,
  snippetFor,
  URL_ONLY,
  YOUR_SITE,
} from "./snippets.ts";

interface Embed {
  readonly kind: SnippetKind;
  readonly folder: string;
  readonly title: string;
  readonly named: EmbedAttributes;
  /** The file that holds the story, unless the code does. */
  readonly file: OwnFile | null;
}

export function Steps(props: Omit<Embed, "named"> & Pick<Opening, "named">) {
  const { kind, folder, file } = props;
  const messages = useMessages(EMBED_MESSAGES);
  const isKit = folder !== thisSite();
  // An author cannot add a file to this site, so without a kit it goes next to the author's page.
  const named = file === null ? props.named : { src: (isKit ? folder : "") + encodeURIComponent(file.name) };
  if (named === null) return null;
  if (!isKit && file !== null && needsNoScript(kind)) return <p role="alert">{messages.needsKit}</p>;
  if (kind === URL_ONLY && !/^https?:/.test(folder)) return <p role="alert">{messages.urlOnly.needsUrl}</p>;
  const policy = policyFor(kind, { site: folder, isExported: isKit, named });
  return (
    <>
      {isKit ? <WithKit {...props} named={named} /> : <FromThisSite {...props} named={named} />}
      <details>
        <summary>{messages.policy}</summary>
        <code>{policy.replaceAll("; ", ";\n")}</code>
        {policy.includes(YOUR_SITE) && <p>{messages.nameOrigin(YOUR_SITE)}</p>}
        {isKit && <p>{messages.playerPolicy}</p>}
      </details>
    </>
  );
}

function WithKit(embed: Embed) {
  const { kind, folder, named, file } = embed;
  const messages = useMessages(EMBED_MESSAGES);
  const [chosenRoot, setChosenRoot] = useState<string>();
  const { roots, likely } = siteRootsOf(folder);
  const root = roots.find((one) => one === chosenRoot) ?? likely;
  const command = exportCommand(kind, file?.name ?? sourceOf(named, thisSite()), folder, root);
  const place = messages.places[placeOf(kind)];
  const setup = setupFor(kind, { site: folder, root, isExported: true });
  const entry = entryFileOf(kind);
  let unzip = messages.unzipIn(place, projectPath(kind, folder, root) + entry);
  if (isRelative(folder)) unzip = messages.unzipBeside(folder + entry);
  if (kind === URL_ONLY) unzip = messages.urlOnly.upload(folder + entry);
  return (
    <>
      {roots.length > 1 && kind !== URL_ONLY && (
        <Choice
          label={messages.root}
          among={roots}
          chosen={roots.indexOf(root)}
          choose={(i) => setChosenRoot(roots[i])}
        />
      )}
      <ol className={css["steps"]}>
        <li>
          {/* Another story needs another kit, so "Saved" must not stay on screen. */}
          <DownloadKit key={file?.name ?? named.story} {...embed} />
        </li>
        <li>{unzip}</li>
        {setup && (
          <li>
            <SetupField {...setup} />
          </li>
        )}
        <li>
          <Code {...embed} root={root} />
        </li>
      </ol>
      <details>
        <summary>{messages.withCommand}</summary>
        {file && <SaveFile file={file} />}
        <CopyField key={command} label={messages.command(place)} content={command} rows={3} />
      </details>
    </>
  );
}

function DownloadKit({ folder, named: { story }, file }: Embed) {
  const messages = useMessages(EMBED_MESSAGES);
  const { status, save } = useExportJob();
  const make = async (): Promise<Blob> => {
    const { kitZip } = await import("../../export/kit-zip.ts");
    const [lastFolder = ""] = /[^/]+\/$/.exec(decodeURI(new URL(folder, "file:///").pathname)) ?? [];
    return await kitZip({ folder: lastFolder, story, ownFiles: new Map(file && [[file.name, file.content]]) });
  };
  return (
    <>
      <Button look="solid" onClick={() => void save("lockstep-kit.zip", make)}>
        {messages.download}
      </Button>{" "}
      <span role="status">{status}</span>
    </>
  );
}

function FromThisSite(embed: Embed) {
  const { kind, file, folder } = embed;
  const messages = useMessages(EMBED_MESSAGES);
  const setup = setupFor(kind, { site: folder });
  return (
    <>
      {file && <SaveFile file={file} />}
      {file && <p>{messages.beside(file.name)}</p>}
      {setup && <SetupField {...setup} />}
      <Code {...embed} />
      {isLocal(folder) && <p>{messages.local}</p>}
    </>
  );
}

function SetupField({ action, file, content }: Setup) {
  const messages = useMessages(EMBED_MESSAGES);
  return <CopyField key={content} label={messages.setup[action](file)} content={content} rows={3} />;
}

function Code({ kind, folder, root, title, named }: Embed & { readonly root?: string }) {
  const lang = useLang();
  const messages = EMBED_MESSAGES[lang];
  const snippet = snippetFor(kind, { site: folder, root, isExported: folder !== thisSite(), lang, title, named });
  if (kind === URL_ONLY)
    return (
      <>
        <CopyField key={snippet} label={messages.urlOnly.url} content={snippet} rows={3} />
        <p>{messages.urlOnly.paste(iframeHeight(named))}</p>
        {folder.startsWith(YOUR_SITE) && <p>{messages.urlOnly.placeholder(YOUR_SITE)}</p>}
      </>
    );
  return (
    <>
      <CopyField key={snippet} label={messages.line} content={snippet} rows={5} />
      <p>{messages.notes[kind] ?? messages.fits}</p>
    </>
  );
}

function SaveFile({ file: { name, content } }: { readonly file: OwnFile }) {
  const messages = useMessages(EMBED_MESSAGES);
  return (
    <div>
      <Button onClick={() => saveFile(new Blob([content], { type: "application/json" }), name)}>{messages.save}</Button>
    </div>
  );
}
