/** The Share dialog and the Embed dialog, for any playback. */
import { useCallback, useState } from "react";
import type { Language } from "../../i18n/language.ts";
import { localize, oneLine } from "../../i18n/messages.ts";
import { useMessages } from "../../i18n/store.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { linkFragment } from "../../playback/link.ts";
import type { Playback, RunInfo } from "../../playback/playback.ts";
import { usePlayback } from "../../playback/use.ts";
import type { LinkResult } from "../../shared/link/link.ts";
import type { LinkProblem } from "../../shared/problem.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Dialog } from "../../shared/ui/dialog.tsx";
import { Check } from "../../shared/ui/field.tsx";
import { isLocal, siteUrl, storyPath } from "../../shared/url/site.ts";
import { useAsync } from "../../shared/ui/use-async.ts";
import { CopyField } from "./copy-field.tsx";
import { EmbedDialog, type EmbedSubject } from "./embed/dialog.tsx";
import { MESSAGES } from "./messages.ts";
import { Save } from "./save.tsx";

interface Props {
  readonly what: "share" | "embed";
  readonly onOpenFile: (file: File) => void;
  readonly onClose: () => void;
}

export default function ShareDialog({ what, onOpenFile, onClose }: Props) {
  const messages = useMessages(MESSAGES);
  const language = useLanguage();
  const playback = usePlayback();
  const [info] = useState(() => playback.info());
  const [masked, setMasked] = useState(false);
  const [isEmbedding, setEmbedding] = useState(false);
  const outcome = useLinkFragment(playback, masked);
  const fragment = outcome?.ok ? outcome.value : null;
  const status = (
    <>
      {info.recordEndsAt === undefined ? null : (
        <p>
          <strong>{messages.recordFull(language.seconds(info.recordEndsAt, 1))}</strong>
        </p>
      )}
      {info.externalClients === undefined ? null : (
        <>
          <p>
            <strong>{messages.hasSecrets}</strong>
          </p>
          <Check label={messages.mask} what={messages.maskEffect} checked={masked} onChange={setMasked} />
        </>
      )}
      {outcome === undefined ? <p role="status">{messages.preparing}</p> : null}
      {outcome?.ok === false ? <p role="alert">{describeProblem(language, outcome.problem)}</p> : null}
    </>
  );
  const embed = (close: () => void) => (
    <EmbedDialog
      {...embedSubject(info, language)}
      fragment={fragment}
      asStory={{ hasCaptions: false, fragment: null, fileName: "", saveFile: () => undefined }}
      onClose={close}
    >
      {status}
    </EmbedDialog>
  );
  if (what === "embed") return embed(onClose);
  const { story } = info.view;
  const prefersStory = info.narration !== undefined && !info.isEdited;
  const link = fragment === null ? null : `${info.linkBase ?? siteUrl("")}#${fragment}`;
  return (
    <Dialog title={messages.heading} close={messages.close} onClose={onClose}>
      <p>{messages.contents}</p>
      {status}
      {link === null ? null : <CopyField label={messages.link} content={link} isSelected={!prefersStory} />}
      {story === undefined ? null : (
        <CopyField
          label={messages.story}
          content={siteUrl(storyPath(story, language.lang))}
          isSelected={prefersStory}
        />
      )}
      {link !== null && isLocal(link) ? <p>{messages.local}</p> : null}
      <div>
        <Button onClick={() => setEmbedding(true)}>{messages.embed}</Button>
        {isEmbedding ? embed(() => setEmbedding(false)) : null}
      </div>
      <Save {...{ info, masked, onOpenFile }} />
    </Dialog>
  );
}

function embedSubject(
  { view: { story }, title, isEdited, narration }: RunInfo,
  { lang, find }: Language,
): EmbedSubject {
  const storyTitle =
    title === undefined ? (find(`labstory.${story}`) ?? find(`story.${story}`)) : oneLine(localize(title, lang));
  return {
    story: storyTitle === null ? undefined : story,
    scene: narration && narration.scene + 1,
    title: storyTitle ?? "Lockstep",
    linkTitle: isEdited || storyTitle === null ? "Lockstep" : storyTitle,
  };
}

function describeProblem({ lang, text, number }: Language, problem: LinkProblem): string {
  const messages = MESSAGES[lang];
  if (problem.why === "too-large")
    return messages.tooLarge(text(`link.limit.${problem.of}`, { limit: number(problem.limit) }));
  return problem.why === "not-valid" ? messages.notValid(problem.path) : messages.noRun;
}

/** Undefined while a link is being made, so an unmasked link is never shown after masking is turned on. */
function useLinkFragment(playback: Playback, masked: boolean): LinkResult<string> | undefined {
  const result = useAsync(useCallback(() => linkFragment(playback, { masked }), [playback, masked]));
  return result instanceof Error ? { ok: false, problem: { why: "not-replayable", detail: result.message } } : result;
}
