/** "Find a failure": chooses the lab to search, and keeps it in the URL. The sandbox's run waits, paused, behind it. */
import { useEffect, useState } from "react";
import { type LabConfig, labRunConfig } from "../../../engine/lab-stories.ts";
import { present } from "../../../engine/index.ts";
import { useMessages } from "../../i18n/store.ts";
import { usePlayer } from "../../playback/live/use.ts";
import { readRunState, type RunState } from "../../playback/store/run-state.ts";
import { decodeLink } from "../../shared/link/link.ts";
import { focusOnMount } from "../../shared/ui/focus.ts";
import { queryParam, replaceUrl } from "../../shared/url/location.ts";
import { LockMenu } from "../../views/lock/picker.tsx";
import { Notices } from "../../views/panels/notices.tsx";
import { fragmentAt } from "./links.ts";
import { SEARCH_MESSAGES } from "./messages.ts";
import css from "./page.module.css";
import { OpenInSandbox } from "./run-actions.tsx";
import { SearchView } from "./search-view.tsx";
import { type LabSpec, Searches, withFencing, withLab } from "./searches.ts";

export { prepareWorker } from "./worker.ts";

interface Props {
  readonly onBack: () => void;
  readonly onDebug: (fragment: string) => Promise<void>;
}

/** The lab in the URL's link, or else the sandbox's lab with its fencing switch as it is now. */
function initialSpec({ spec, view }: RunState): LabSpec {
  const link = decodeLink(location.hash);
  if (link.ok && link.value.spec.config.lab !== undefined) return withLab(link.value.spec, link.value.spec.config.lab);
  const lab = present(spec.config.lab, "a lab in the lock sandbox");
  return withLab(spec, { ...lab, fenced: view.lab?.resource?.fenced ?? lab.fenced });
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

export default function SearchPage({ onBack, onDebug }: Props) {
  const messages = useMessages(SEARCH_MESSAGES);
  const player = usePlayer();
  const [searches, setSearches] = useState(() => new Searches(initialSpec(readRunState(player.runId))));
  const [spec, setSpec] = useState(searches.spec);
  usePausedRun();
  useEffect(() => {
    searches.start(searches.spec.config.lab.fenced, "singles");
    return () => searches.cancel();
  }, [searches]);
  useEffect(() => {
    let isCurrent = true;
    fragmentAt(player, { spec, commands: [] }, spec.config.lab.warmUp).then(
      (fragment) => isCurrent && queryParam("find") !== null && replaceUrl(`#${fragment}`),
      (error: unknown) => player.reportError(error),
    );
    return () => void (isCurrent = false);
  }, [player, spec]);

  const chooseLab = (lab: LabConfig): void => {
    const next = new Searches(withLab({ seed: spec.seed, config: labRunConfig(lab) }, lab));
    setSearches(next);
    setSpec(next.spec);
  };
  return (
    <OpenInSandbox value={onDebug}>
      <main ref={focusOnMount} className={css["main"]} aria-label={messages.title} tabIndex={-1}>
        <SearchView
          searches={searches}
          spec={spec}
          picker={<LockMenu lab={spec.config.lab} onChange={chooseLab} />}
          onFencing={(fenced) => setSpec(withFencing(spec, fenced))}
          onBack={onBack}
        />
        <Notices />
      </main>
    </OpenInSandbox>
  );
}
