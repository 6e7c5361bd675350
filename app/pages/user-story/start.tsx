/** Opens a user's own story from the URL: to watch it, to present it (`?present`) or to edit it (`?annotate`). */
import { createStore } from "zustand/vanilla";
import { withTimes } from "../../../engine/api/annotate.ts";
import { SECOND } from "../../../engine/index.ts";
import type { LinkResult, SharedRun } from "../../shared/link/link.ts";
import { isWrittenHere } from "../../shared/link/saved-drafts.ts";
import { currentTheme } from "../../shared/ui/theme.ts";
import { queryParam } from "../../shared/url/location.ts";
import { renderRoot } from "../../views/boundary/error-boundary.tsx";
import { loadViewsFor } from "../../views/story/lazy-views.ts";
import { startStory } from "../story/start.tsx";
import { Byline, PresentOffer } from "./offers.tsx";
import { Cancelled, NotOpened, Opening, type Progress } from "./opening.tsx";
import { simulateStory } from "./simulate.ts";
import { servedToken } from "../handoff/served-run.ts";
import { runInFile, runInUrl } from "../handoff/source.ts";

const reload = (): void => location.reload();

export async function startOwn(
  root: HTMLElement,
  source: Promise<LinkResult<SharedRun> | null> = runInUrl(),
): Promise<void> {
  currentTheme();
  const progress = createStore<Progress>(() => ({ loaded: 0, of: null }));
  const cancel = new AbortController();
  const waiting = renderRoot(root, <Opening progress={progress} onCancel={() => cancel.abort()} />);
  addEventListener("hashchange", reload);
  const run = await source;
  if (run?.ok === true) progress.setState({ of: withTimes(run.value).end });
  const onProgress = (at: number): void => progress.setState({ loaded: at / SECOND });
  const bundle = run?.ok === true ? await simulateStory(run.value, onProgress, cancel.signal) : run;
  if (bundle?.ok === true) await loadViewsFor(bundle.value.story);
  // The editor can give any caption the drawing, even if the story has only the picture so far.
  if (run?.ok === true && queryParam("annotate") !== null) await loadViewsFor({ spec: run.value.spec });
  waiting.unmount();
  if (run?.ok !== true || bundle?.ok !== true) {
    const open = (next: typeof source): void => {
      message.unmount();
      void startOwn(root, next);
    };
    const onFile = (file: File): void => open(runInFile(file));
    const message = renderRoot(
      root,
      run?.ok === true && bundle === null ? (
        <Cancelled run={run.value} progress={progress.getState()} onRetry={() => open(source)} onFile={onFile} />
      ) : (
        <NotOpened problem={bundle?.ok === false ? bundle.problem : null} onFile={onFile} />
      ),
    );
    return;
  }
  if (queryParam("annotate") !== null)
    return await (await import("../annotate/start.tsx")).startEditor(root, run.value, bundle.value);
  // The URLs of two `lockstep open` commands on one port differ only in their fragments.
  if (servedToken() === undefined) removeEventListener("hashchange", reload);
  const story = { ...bundle.value, isSelfHosted: isWrittenHere(run.value.spec, run.value.story) };
  if (queryParam("present") !== null) await (await import("../talk/start.tsx")).startTalk(root, [story]);
  else await startStory(root, story, { byline: <Byline />, offer: <PresentOffer /> });
}
