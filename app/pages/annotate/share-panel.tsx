/** The ways to publish the story that is being edited. */
import { useCallback, useRef } from "react";
import { faultsOf } from "../../../engine/api/postmortem.ts";
import { present, RUN_FILE_ENDING } from "../../../engine/index.ts";
import { makeFigure } from "../../features/figure/figure.ts";
import { imageBlob } from "../../features/export/image.ts";
import { fileNameOf, htmlFile, runFile } from "../../features/share/files.ts";
import { MESSAGES as SHARE_MESSAGES } from "../../features/share/messages.ts";
import { useExportJob } from "../../features/share/use-export-job.ts";
import { MaskChoice, type MaskChoiceProps } from "../../features/share/mask-choice.tsx";
import { useLang } from "../../i18n/store.ts";
import { computeOnWorker } from "../../playback/engine/loader.ts";
import { outgoingRun, withSecrets } from "../../playback/outgoing.ts";
import { useReplayPlayback } from "../../playback/replay/use.ts";
import { encodeLink } from "../../shared/link/link.ts";
import { Button } from "../../shared/ui/button.tsx";
import { useResolvedTheme } from "../../shared/ui/theme.ts";
import { useAsync } from "../../shared/ui/use-async.ts";
import { siteUrl } from "../../shared/url/site.ts";
import { figureImage } from "../../views/figure/draw.ts";
import { drawStyleOf } from "../../views/image/style.ts";
import { useEditor, useEditorState } from "./editor.ts";
import { leaveFor } from "./leave.ts";
import { useEditorStrings } from "./messages.ts";
import { Problems } from "./problems.tsx";
import css from "./share-panel.module.css";
import { useSubject } from "./suggestions.ts";

interface Props {
  /** The editor's run is already masked, unless the author has opted out or it cannot be masked. */
  readonly masking: MaskChoiceProps;
  readonly onEmbed: () => void;
}

export function SharePanel({ masking, onEmbed }: Props) {
  const messages = useEditorStrings();
  return (
    <section className={css["share"]} aria-label={messages.share}>
      <h2>{messages.share}</h2>
      <MaskChoice {...masking} />
      <Problems />
      {masking.isOn && masking.found instanceof Error ? null : <Ways onEmbed={onEmbed} />}
    </section>
  );
}

function Ways({ onEmbed }: Pick<Props, "onEmbed">) {
  const editor = useEditor();
  const [messages, playback, lang] = [useEditorStrings(), useReplayPlayback(), useLang()];
  const draft = useEditorState((state) => state.draft);
  const [theme, hasFault] = [useResolvedTheme(), faultsOf(useSubject()).length > 0];
  const { status, stop, save } = useExportJob();
  const field = useRef<HTMLInputElement>(null);
  const makeLink = useCallback(async () => await encodeLink(await editor.recording()), [editor]);
  const link = useAsync(makeLink, draft);
  const isRefused = link !== undefined && (link instanceof Error || !link.ok);
  const urlOf = (fragment: string): string => `${siteUrl("")}#${fragment}`;
  const copy = async (): Promise<void> => {
    const latest = await encodeLink(await editor.publish());
    field.current?.select();
    if (latest.ok) await navigator.clipboard.writeText(urlOf(latest.value));
    if (latest.ok) stop(SHARE_MESSAGES[lang].copied);
  };
  const figurePng = async (): Promise<Blob> => {
    const run = await editor.publish();
    const made = present(await makeFigure(run, run.story.compared, lang, computeOnWorker), "a fault");
    return await imageBlob(figureImage(drawStyleOf({ lang, theme }), made.figure), "png");
  };
  const name = fileNameOf(playback.info());
  // A third row of actions would take height from the preview.
  const figure = hasFault && (
    <Button onClick={() => void save(`${name}-figure.png`, figurePng)}>{messages.figure}</Button>
  );
  const action = (label: string, what: string, onClick: () => void) => (
    <button type="button" className={css["action"]} onClick={onClick}>
      <b>{label}</b> <small>{what}</small>
    </button>
  );
  return (
    <>
      {isRefused ? (
        <>
          <p role="alert">{link instanceof Error ? messages.failed(link.message) : messages.tooLarge}</p>
          {figure}
        </>
      ) : (
        <div className={css["link"]}>
          <input
            ref={field}
            readOnly
            aria-label={messages.link}
            value={link?.ok ? urlOf(link.value) : ""}
            onCopy={() => void editor.publish()}
            onFocus={({ target }) => target.select()}
          />
          <Button look="solid" onClick={() => void copy().catch(() => stop(SHARE_MESSAGES[lang].noClipboard))}>
            {messages.copy}
          </Button>
          {figure}
        </div>
      )}
      {action(messages.embed, messages.embedWhere, onEmbed)}
      {action(messages.present, messages.slides(playback.story.script.scenes.length), () =>
        leaveFor("present", editor),
      )}
      {action(
        messages.html,
        messages.htmlWhat,
        () =>
          void save(`${name}.html`, async () => {
            await editor.publish();
            return await htmlFile(outgoingRun(editor.state.playback, withSecrets), lang);
          }),
      )}
      {action(
        messages.file,
        messages.fileWhat,
        () => void save(name + RUN_FILE_ENDING, async () => runFile(await editor.publish(), computeOnWorker, lang)),
      )}
      <p role="status">{status || messages.nothingUploaded}</p>
    </>
  );
}
