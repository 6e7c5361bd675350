/** The ways to take a run of the search further: watch it as a story, debug it, or share it. */
import { createContext, use, useCallback, useMemo, useState } from "react";
import type { LabFailure, LabTrialRun } from "../../../engine/api/fault-search.ts";
import { CopyField } from "../../features/share/copy-field.tsx";
import { MESSAGES as SHARE_MESSAGES } from "../../features/share/messages.ts";
import { useMasking } from "../../features/share/use-masking.tsx";
import { useLang, useMessages } from "../../i18n/store.ts";
import { messageOf } from "../../playback/engine/engine.ts";
import { type SharedRecording, withMasks } from "../../playback/outgoing.ts";
import type { Compute } from "../../playback/playback.ts";
import { usePlayback } from "../../playback/use.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Dialog } from "../../shared/ui/dialog.tsx";
import { Icon } from "../../shared/ui/icon.tsx";
import { useAsync } from "../../shared/ui/use-async.ts";
import { isLocal, siteUrl } from "../../shared/url/site.ts";
import { useSelectedClient } from "../../views/live/debugger/selection.ts";
import { goTo, sandboxFragment } from "../handoff/source.ts";
import { labOf } from "../../views/report/causes.ts";
import { fragmentOf, stoppedAt } from "./links.ts";
import { SEARCH_MESSAGES } from "../../views/report/messages.ts";
import css from "./page.module.css";
import { storyOf } from "./story.ts";

/** Opens the run that a fragment names in the sandbox. */
export const OpenInSandbox = createContext<(fragment: string) => Promise<void>>(async () => undefined);

interface RunProps {
  readonly run: LabTrialRun;
  readonly failure: LabFailure | undefined;
  /** The title of the run's story. */
  readonly title: string;
}

/** A run without faults stops at its failure instead. */
function debuggerRun(compute: Compute, { run, failure }: Omit<RunProps, "title">): Promise<SharedRecording> {
  return stoppedAt(compute, run.recording, run.injected[0]?.at ?? failure?.at ?? labOf(run).warmUp, "code");
}

function useCompute(): Compute {
  const playback = usePlayback();
  return useCallback((task) => playback.compute(task), [playback]);
}

export function RunActions({ run, failure, title }: RunProps) {
  const [messages, lang, compute] = [useMessages(SEARCH_MESSAGES), useLang(), useCompute()];
  const openInSandbox = use(OpenInSandbox);
  // The dialog keeps its run, even if the search finds a smaller one meanwhile.
  const [shared, setShared] = useState<RunProps | null>(null);
  const [problem, setProblem] = useState<string | null>(null);
  const attempt = (action: () => Promise<void>) => () =>
    void action().catch((error: unknown) => setProblem(messageOf(error)));
  const watch = async (): Promise<void> => await goTo("play", storyOf(run, failure, title, lang), compute);
  const debug = async (): Promise<void> => {
    await openInSandbox(await sandboxFragment(await debuggerRun(compute, { run, failure }), compute));
    useSelectedClient.setState(run.injected[0]?.fault.client ?? failure?.client ?? null, true);
  };
  return (
    <div className={css["actions"]} data-primary>
      <Button look="solid" onClick={attempt(watch)}>
        <Icon name="play" /> {messages.watch}
      </Button>
      <button type="button" className={css["link"]} onClick={attempt(debug)}>
        {messages.debug}
      </button>
      <button type="button" className={css["link"]} onClick={() => setShared({ run, failure, title })}>
        {messages.share}
      </button>
      {problem === null ? null : <p role="alert">{messages.notOpened(problem)}</p>}
      {shared && <ShareRun {...shared} onClose={() => setShared(null)} />}
    </div>
  );
}

function ShareRun({ run, failure, title, onClose }: RunProps & { readonly onClose: () => void }) {
  const [messages, share] = [useMessages(SEARCH_MESSAGES), useMessages(SHARE_MESSAGES)];
  const [lang, compute] = [useLang(), useCompute()];
  const story = useMemo(() => storyOf(run, failure, title, lang), [run, failure, title, lang]);
  const { prepare, choice } = useMasking(
    useCallback(async () => (await withMasks(story, compute)).masked, [story, compute]),
  );
  const fragments = useAsync(
    useCallback(async () => {
      const runs = [story, await debuggerRun(compute, { run, failure })];
      return await Promise.all(runs.map(async (one) => await fragmentOf((await prepare(one, compute)).run)));
    }, [story, run, failure, prepare, compute]),
  );
  const base = siteUrl("");
  return (
    <Dialog title={messages.shareTitle} close={share.close} onClose={onClose}>
      {choice}
      {fragments === undefined ? <p role="status">{share.preparing}</p> : null}
      {fragments instanceof Error ? <p role="alert">{messages.notOpened(fragments.message)}</p> : null}
      {Array.isArray(fragments) ? (
        <>
          <CopyField label={messages.storyLink} content={`${base}#${fragments[0]}`} isSelected />
          <CopyField label={messages.debuggerLink} content={`${base}#${fragments[1]}`} />
          {isLocal(base) ? <p>{share.local}</p> : null}
        </>
      ) : null}
    </Dialog>
  );
}
