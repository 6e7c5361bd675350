/** The Share dialog and the Embed dialog, for any playback. All that they write is of the moment at which they opened. */
import { type ReactNode, useCallback, useLayoutEffect, useMemo, useState } from "react";
import type { Lang } from "../../i18n/lang.ts";
import { useMessages } from "../../i18n/store.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { linkFragment, type SharedLink } from "../../playback/link.ts";
import { momentOf, OutgoingRun, type SharedRecording, withMasks } from "../../playback/outgoing.ts";
import { holdMoment } from "../../playback/playback.ts";
import { usePlayback, usePlaybackValue } from "../../playback/use.ts";
import type { LinkProblem } from "../../shared/problem.ts";
import { isWrittenHere } from "../../shared/link/saved-drafts.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Dialog } from "../../shared/ui/dialog.tsx";
import { isLocal, siteUrl, storyPath } from "../../shared/url/site.ts";
import { useAsync } from "../../shared/ui/use-async.ts";
import { describeLimit } from "../../views/file-problem.ts";
import { CopyField } from "./copy-field.tsx";
import { EmbedDialog } from "./embed/dialog.tsx";
import { EMBED_MESSAGES } from "./embed/messages.ts";
import { ownFile } from "./embed/opening.ts";
import { openingsOfRun } from "./embed/run-openings.ts";
import { FigureSection } from "./figure.tsx";
import { fileNameOf, isOwnStory, runFile } from "./files.ts";
import { LessonLinks } from "./lesson-links.tsx";
import { MESSAGES } from "./messages.ts";
import { Save } from "./save.tsx";
import { useMasking } from "./use-masking.tsx";

interface Props {
  readonly what: "share" | "embed";
  /** The text in the editor, which may not have run. */
  readonly editedSource?: string | undefined;
  /** What the page has to say before anything is published. */
  readonly warning?: ReactNode;
  readonly onOpenFile: (file: File) => void;
  /** Opens the run in the editor, or else the given one with its story. */
  readonly onAnnotate?: ((run?: SharedRecording) => void) | undefined;
  /** Starts the story's talk. Only a page with scenes has it. */
  readonly onPresent?: (() => void) | undefined;
  readonly onClose: () => void;
}

/** An edit may start its run while the dialog is open, and the links must then be made again. */
export default function ShareDialog(props: Props) {
  const source = usePlaybackValue((playback) => playback.info().source);
  return <ShareRun key={source} {...props} />;
}

function ShareRun({ what, editedSource, warning, onOpenFile, onAnnotate, onPresent, onClose }: Props) {
  const messages = useMessages(MESSAGES);
  const language = useLanguage();
  const playback = usePlayback();
  const [moment] = useState(() => momentOf(playback));
  useLayoutEffect(() => holdMoment(playback), [playback]);
  const { info } = moment;
  const masked = useMemo(() => new OutgoingRun(moment), [moment]);
  const { prepare, hidesSecrets, choice } = useMasking(useCallback(() => masked.masked(), [masked]));
  const run = useMemo(
    () => (prepare === withMasks ? masked : new OutgoingRun(moment, prepare)),
    [masked, moment, prepare],
  );
  const [isEmbedding, setEmbedding] = useState(false);
  /** How often the Embed dialog has sent the user to the GIF. */
  const [gifRequests, setGifRequests] = useState(0);
  const outcome = useLinkFragment(run, "recording");
  const asStory = useLinkFragment(run, "story");
  const recording = useAsync(moment.recording);
  const makeFile = useCallback(async () => {
    const file = await runFile(await run.story(), run.compute, language.lang);
    return ownFile(fileNameOf(info), new Uint8Array(await file.arrayBuffer()));
  }, [run, info, language.lang]);
  const isOwn = isOwnStory(info);
  const fragment = outcome?.ok ? outcome.value : null;
  const status = (
    <>
      {warning}
      {info.source === undefined ? null : <p>{messages.hasSource}</p>}
      {editedSource === undefined || editedSource === info.source ? null : (
        <p role="alert">
          <strong>{messages.otherSource}</strong>
        </p>
      )}
      {info.recordEndsAt === undefined ? null : (
        <p>
          <strong>{messages.recordFull(language.seconds(info.recordEndsAt, 1))}</strong>
        </p>
      )}
      {choice}
      {outcome === undefined ? <p role="status">{messages.preparing}</p> : null}
      {outcome?.ok === false && !(hidesSecrets && outcome.problem.why === "not-replayable") ? (
        <p role="alert">{describeProblem(language.lang, outcome.problem)}</p>
      ) : null}
      {outcome?.ok === true && outcome.isTrimmed ? <p role="alert">{messages.trimmed}</p> : null}
      {isOwn && outcome?.ok === true && asStory?.ok === false ? <p role="alert">{messages.storyTooLarge}</p> : null}
    </>
  );
  const spec = recording instanceof Error ? undefined : recording?.spec;
  const showGif = (): void => {
    setEmbedding(false);
    setGifRequests(gifRequests + 1);
  };
  const embed = (close: () => void) => (
    <EmbedDialog
      openings={openingsOfRun(info, { spec, moment: outcome, asStory, makeFile }, language)}
      footer={info.narration && info.view.story !== undefined && <TalkLinks story={info.view.story} />}
      isDraft={isOwn && spec !== undefined && isWrittenHere(spec, info.bundle?.own?.story)}
      gif={{ fileName: `${fileNameOf(info)}.gif`, onOpen: showGif }}
      onClose={close}
    >
      {status}
    </EmbedDialog>
  );
  if (what === "embed" && gifRequests === 0) return embed(onClose);
  const { story } = info.view;
  const prefersStory = info.narration !== undefined && !info.isEdited;
  const urlOf = (text: string): string => `${info.linkBase ?? siteUrl("")}#${text}`;
  const link = fragment === null ? null : urlOf(fragment);
  const storyLink =
    asStory?.ok !== true || (prefersStory && !isOwn) ? null : (
      <CopyField
        label={isOwn ? messages.ownStory : messages.fromStart}
        content={urlOf(asStory.value)}
        isSelected={isOwn}
      />
    );
  return (
    <Dialog title={messages.heading} close={messages.close} onClose={onClose}>
      {isOwn ? storyLink : null}
      {onPresent && (
        <LessonLinks
          info={info}
          fragment={isOwn && asStory?.ok ? asStory.value : null}
          onPresent={onPresent}
          onEmbed={() => setEmbedding(true)}
        />
      )}
      <p>{messages.contents}</p>
      {status}
      {link === null ? null : <CopyField label={messages.link} content={link} isSelected={!prefersStory} />}
      {isOwn ? null : storyLink}
      {story === undefined ? null : (
        <CopyField
          label={messages.story}
          content={siteUrl(storyPath(story, language.lang))}
          isSelected={prefersStory && !onPresent}
        />
      )}
      {link?.includes("#") && isLocal(link) ? <p>{messages.local}</p> : null}
      <div>
        {!onPresent && <Button onClick={() => setEmbedding(true)}>{messages.embed}</Button>}{" "}
        {onAnnotate && <Button onClick={() => onAnnotate()}>{messages.annotate}</Button>}
        {isEmbedding ? embed(() => setEmbedding(false)) : null}
      </div>
      <FigureSection run={run} onEdit={onAnnotate} />
      <Save {...{ run, hidesSecrets, gifRequests, onOpenFile }} />
    </Dialog>
  );
}

function TalkLinks({ story }: { readonly story: string }) {
  const messages = useMessages(EMBED_MESSAGES);
  return (
    <p>
      <a href={siteUrl(`?present&story=${story}`)}>{messages.present}</a> ·{" "}
      <a href={siteUrl("talk.html")} download>
        {messages.file}
      </a>
    </p>
  );
}

function describeProblem(lang: Lang, problem: LinkProblem): string {
  const messages = MESSAGES[lang];
  if (problem.why === "too-large") return messages.tooLarge(describeLimit(lang, problem));
  return problem.why === "not-valid" ? messages.notValid(problem.path) : messages.noRun;
}

/** Undefined while a link is being made, so an unmasked link is never shown after masking is turned on. */
function useLinkFragment(run: OutgoingRun, form: "recording" | "story"): SharedLink | undefined {
  const result = useAsync(useCallback(async () => await linkFragment(await run[form](), run.compute), [run, form]));
  return result instanceof Error ? { ok: false, problem: { why: "not-replayable", detail: result.message } } : result;
}
