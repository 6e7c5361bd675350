/** Opens a user's own story from the URL: to watch it, to present it (`?present`) or to edit it (`?annotate`). */
import { computeOnWorker } from "../../playback/engine/loader.ts";
import { bundleOfRun } from "../../playback/own-story.ts";
import type { LinkResult, SharedRun } from "../../shared/link/link.ts";
import { currentTheme } from "../../shared/ui/theme.ts";
import { queryParam } from "../../shared/url/location.ts";
import { renderRoot } from "../../views/boundary/error-boundary.tsx";
import { loadExtraViews } from "../../views/story/stage/stage.tsx";
import { startStory } from "../story/start.tsx";
import { Byline, PresentOffer } from "./offers.tsx";
import { NotOpened, Opening } from "./opening.tsx";
import { servedToken } from "../handoff/served-run.ts";
import { runInFile, runInUrl } from "../handoff/source.ts";

export async function startOwn(
  root: HTMLElement,
  source: Promise<LinkResult<SharedRun> | null> = runInUrl(),
): Promise<void> {
  currentTheme();
  const waiting = renderRoot(root, <Opening />);
  const reload = (): void => location.reload();
  addEventListener("hashchange", reload);
  const [run] = await Promise.all([source, loadExtraViews()]);
  const bundle = run?.ok === true ? await bundleOfRun(run.value, computeOnWorker) : run;
  waiting.unmount();
  if (run?.ok !== true || bundle?.ok !== true) {
    const failed = renderRoot(
      root,
      <NotOpened
        problem={bundle?.ok === false ? bundle.problem : null}
        onFile={(file) => {
          failed.unmount();
          void startOwn(root, runInFile(file));
        }}
      />,
    );
    return;
  }
  if (queryParam("annotate") !== null)
    return (await import("../annotate/start.tsx")).startEditor(root, run.value, bundle.value);
  // The URLs of two `lockstep open` commands on one port differ only in their fragments.
  if (servedToken() === undefined) removeEventListener("hashchange", reload);
  if (queryParam("present") !== null) await (await import("../talk/start.tsx")).startTalk(root, [bundle.value]);
  else startStory(root, bundle.value, { byline: <Byline />, offer: <PresentOffer /> });
}
