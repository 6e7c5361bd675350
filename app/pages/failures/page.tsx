/** "Find a failure": chooses the lab to search, and keeps it in the URL. The sandbox's run waits, paused, behind it. */
import { useCallback, useEffect, useState } from "react";
import { declarationOf, fencingOf, type LabConfig } from "../../../engine/api/lock-labs.ts";
import { useLang, useMessages } from "../../i18n/store.ts";
import { usePlayer } from "../../playback/live/use.ts";
import { withMasks } from "../../playback/outgoing.ts";
import type { Compute } from "../../playback/playback.ts";
import { readRunState, type RunState } from "../../playback/store/run-state.ts";
import { decodeLink } from "../../shared/link/link.ts";
import type { LinkProblem } from "../../shared/problem.ts";
import { focusOnMount } from "../../shared/ui/focus.ts";
import { useAsync } from "../../shared/ui/use-async.ts";
import { queryParam, replaceUrl, withChanged } from "../../shared/url/location.ts";
import { describeFileProblem } from "../../views/file-problem.ts";
import { LockMenu } from "../../views/live/lock/picker.tsx";
import { Notices } from "../../views/live/panels/notices.tsx";
import { findValueOf } from "../../shared/url/find.ts";
import { fragmentOf, stoppedAt } from "./links.ts";
import { SEARCH_MESSAGES } from "../../views/report/messages.ts";
import css from "./page.module.css";
import { prepareProgram } from "./program.ts";
import { OpenInSandbox } from "./run-actions.tsx";
import { SearchView } from "./search-view.tsx";
import { type LabSpec, specFor } from "./search.ts";
import { type Setup, setupOf } from "./setup.ts";
import { endIdleWorkers } from "./worker.ts";

export { prepareWorker } from "./worker.ts";

interface Props {
  readonly onBack: () => void;
  readonly onDebug: (fragment: string) => Promise<void>;
}

/** The lab in the URL's link, or else the defaults of the URL's `program`, or else the sandbox's lab. */
function initialSetup(state: RunState): Setup {
  const link = decodeLink(location.hash);
  const find = queryParam("find");
  return link.ok && link.value.spec.config.lab !== undefined
    ? setupOf({ spec: link.value.spec }, { find, program: null })
    : setupOf(state, { find, program: queryParam("program") });
}

/** Keeps the sandbox's run paused. If it was playing, it continues afterwards, unless another run has replaced it. */
function usePausedRun(): void {
  const player = usePlayer();
  useEffect(() => {
    let paused: RunState["spec"] | null = null;
    const pause = (): void => {
      const { playing, spec } = readRunState(player.runId);
      if (!playing || spec.config.lab === undefined) return;
      paused = spec;
      player.pause();
    };
    pause();
    const unsubscribe = player.subscribe(pause);
    return () => {
      unsubscribe();
      if (paused === readRunState(player.runId).spec) player.play();
    };
  }, [player]);
}

export default function SearchPage(props: Props) {
  const [player, messages] = [usePlayer(), useMessages(SEARCH_MESSAGES)];
  const [{ spec: given, changes }] = useState(() => initialSetup(readRunState(player.runId)));
  const [refused] = useState(linkProblem);
  const lang = useLang();
  const text = given.config.lab.source?.text;
  // The run on screen may be a counterexample, with other clients. A program's card depends only on its text.
  const own = useAsync(useCallback(async () => (text === undefined ? undefined : prepareProgram(text)), [text]));
  usePausedRun();
  // The sandbox still has its previous run, whose card would pass for the link's.
  if (refused !== undefined) return <NoCard {...props} text={describeFileProblem(lang, refused, "link")} />;
  const { system, variant } = given.config.lab;
  if (declarationOf(`${system}-${variant}`)?.lock.isUnlisted) return <NoCard {...props} text={messages.noLock} />;
  if (text === undefined) return <SearchOf {...props} first={given} changes={changes} />;
  if (own !== undefined && "spec" in own) return <SearchOf {...props} first={own.spec} changes={[]} />;
  if (own === undefined) return <NoCard {...props} text={messages.headlines.running} />;
  return <NoCard {...props} text={messages.threw("untested" in own ? own.untested : own.message)} />;
}

function linkProblem(): LinkProblem | undefined {
  const link = decodeLink(location.hash);
  return link.ok || link.problem.why === "not-a-link" ? undefined : link.problem;
}

async function searchFragment(compute: Compute, spec: LabSpec): Promise<string> {
  const start = await stoppedAt(compute, { spec, commands: [] }, spec.config.lab.warmUp);
  return await fragmentOf((await withMasks(start, compute)).run);
}

function NoCard({ text, onBack }: Props & { readonly text: string }) {
  const messages = useMessages(SEARCH_MESSAGES);
  return (
    <main className={css["main"]} aria-label={messages.title}>
      <div>
        <p role="status">{text}</p>
        <button type="button" className={css["link"]} onClick={onBack}>
          {messages.back}
        </button>
      </div>
    </main>
  );
}

function SearchOf({ first, changes, onBack, onDebug }: Props & Pick<Setup, "changes"> & { readonly first: LabSpec }) {
  const messages = useMessages(SEARCH_MESSAGES);
  const player = usePlayer();
  const [spec, setSpec] = useState(first);
  useEffect(() => endIdleWorkers, []);
  useEffect(() => {
    const value = queryParam("program");
    if (value !== null && declarationOf(value) === undefined)
      player.report({ kind: "parameter", name: "program", value: value.slice(0, 40) });
  }, [player]);
  useEffect(() => {
    let isCurrent = true;
    searchFragment((task) => player.compute(task), spec).then(
      (fragment) => {
        if (!isCurrent || queryParam("find") === null) return;
        const search = withChanged(location.search, { program: null, find: findValueOf(fencingOf(spec.config.lab)) });
        replaceUrl(`${search}#${fragment}`);
      },
      (error: unknown) => player.reportError(error),
    );
    return () => void (isCurrent = false);
  }, [player, spec]);

  const chooseLab = (lab: LabConfig): void => setSpec(specFor(spec, lab));
  return (
    <OpenInSandbox value={onDebug}>
      <main ref={focusOnMount} className={css["main"]} aria-label={messages.title} tabIndex={-1}>
        <SearchView
          spec={spec}
          changes={spec === first ? changes : []}
          picker={spec.config.lab.source ? null : <LockMenu lab={spec.config.lab} onChange={chooseLab} />}
          onLab={chooseLab}
          onBack={onBack}
        />
        <Notices />
      </main>
    </OpenInSandbox>
  );
}
