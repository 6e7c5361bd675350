/** Puts a story into the document, and keeps its time going. */
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { onDroppedFile } from "../../shared/ui/dropped-files.ts";
import { currentTheme } from "../../shared/ui/theme.ts";
import { siteUrl } from "../../shared/url/site.ts";
import { keepTime } from "../../playback/replay/clock.ts";
import { followKeys } from "./keys.ts";
import { ReplayPlayer, type RecordReplay } from "../../playback/replay/replay-player.ts";
import type { StoryBundle } from "../../playback/replay/bundle.ts";
import { StoryPage } from "./story-page.tsx";
import { callEngine } from "../../playback/engine/loader.ts";
import { ReplayContext } from "../../playback/replay/use.ts";

const recordReplay: RecordReplay = (plot, own) => callEngine((engine) => engine.recordReplay(plot, own));

export function startStory(root: HTMLElement, bundle: StoryBundle): void {
  currentTheme();
  document.documentElement.dataset["view"] = "story";
  const player = new ReplayPlayer(bundle, recordReplay, !matchMedia("(prefers-reduced-motion: reduce)").matches);
  if (new URLSearchParams(location.search).get("autoplay") === "0") player.pause();
  flushSync(() =>
    createRoot(root).render(
      <ReplayContext value={player}>
        <StoryPage />
      </ReplayContext>,
    ),
  );
  keepTime(player);
  followKeys(player);
  onDroppedFile(
    (file) => void import("../../shared/link/open-file.ts").then(({ openInSandbox }) => openInSandbox(file)),
  );
  addEventListener("hashchange", () => void followLink());
  // After the first picture. If it fails, that is said when somebody needs it.
  requestAnimationFrame(() => setTimeout(() => void callEngine(async () => null).catch(() => null)));
}

/** The link of a run that is pasted into the address bar changes only the fragment. */
async function followLink(): Promise<void> {
  if (!(await import("../../shared/link/fragment.ts")).isLink(location.hash)) return;
  history.replaceState(null, "", siteUrl(location.hash));
  location.reload();
}
