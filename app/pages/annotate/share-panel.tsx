/** The ways to publish the story that is being edited. */
import { useCallback, useRef, useState } from "react";
import { RUN_FILE_ENDING } from "../../../engine/index.ts";
import { fileNameOf, htmlFile, runFile } from "../../features/share/files.ts";
import { MESSAGES as SHARE_MESSAGES } from "../../features/share/messages.ts";
import { useExportJob } from "../../features/share/use-export-job.ts";
import { useLang } from "../../i18n/store.ts";
import { useReplayPlayback } from "../../playback/replay/use.ts";
import { encodeLink } from "../../shared/link/link.ts";
import { mayHavePasswords } from "../../shared/link/passwords.ts";
import { Button } from "../../shared/ui/button.tsx";
import { useAsync } from "../../shared/ui/use-async.ts";
import { siteUrl } from "../../shared/url/site.ts";
import { useEditor, useEditorState } from "./editor.ts";
import { leaveFor } from "./leave.ts";
import { useEditorStrings } from "./messages.ts";
import css from "./share-panel.module.css";

export function SharePanel({ onEmbed }: { readonly onEmbed: () => void }) {
  const editor = useEditor();
  const [messages, playback, lang] = [useEditorStrings(), useReplayPlayback(), useLang()];
  const draft = useEditorState((state) => state.draft);
  const { status, stop, save } = useExportJob();
  const field = useRef<HTMLInputElement>(null);
  const makeLink = useCallback(async () => await encodeLink(await editor.recording()), [editor]);
  const link = useAsync(makeLink, draft);
  const [isPrivate] = useState(() => {
    const { own, story } = playback.info().bundle ?? {};
    return mayHavePasswords([{ commands: story?.recorded?.commands ?? [] }, ...(own?.branches.futures ?? [])]);
  });
  const isRefused = link !== undefined && (link instanceof Error || !link.ok);
  const urlOf = (fragment: string): string => `${siteUrl("")}#${fragment}`;
  const copy = async (): Promise<void> => {
    const latest = await makeLink();
    field.current?.select();
    if (latest.ok) await navigator.clipboard.writeText(urlOf(latest.value));
    if (latest.ok) stop(SHARE_MESSAGES[lang].copied);
  };
  const name = fileNameOf(playback.info());
  const action = (label: string, what: string, onClick: () => void) => (
    <button type="button" className={css["action"]} onClick={onClick}>
      <b>{label}</b> <small>{what}</small>
    </button>
  );
  return (
    <section className={css["share"]} aria-label={messages.share}>
      <h2>{messages.share}</h2>
      {isRefused ? (
        <p role="alert">{link instanceof Error ? messages.failed(link.message) : messages.tooLarge}</p>
      ) : (
        <div className={css["link"]}>
          <input
            ref={field}
            readOnly
            aria-label={messages.link}
            value={link?.ok ? urlOf(link.value) : ""}
            onFocus={({ target }) => target.select()}
          />
          <Button look="solid" onClick={() => void copy().catch(() => stop(SHARE_MESSAGES[lang].noClipboard))}>
            {messages.copy}
          </Button>
        </div>
      )}
      {action(messages.embed, messages.embedWhere, onEmbed)}
      {action(messages.present, messages.slides(playback.story.script.scenes.length), () =>
        leaveFor("present", editor),
      )}
      {action(messages.html, messages.htmlWhat, () => void save(`${name}.html`, () => htmlFile(playback, { lang })))}
      {action(
        messages.file,
        messages.fileWhat,
        () => void save(name + RUN_FILE_ENDING, async () => runFile(await editor.recording(), lang)),
      )}
      <p role="status">{status || (isPrivate ? messages.private : messages.nothingUploaded)}</p>
    </section>
  );
}
