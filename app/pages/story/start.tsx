/** Puts a story into the document, and keeps its time going. */
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { onDroppedFile } from "../../shared/ui/dropped-files.ts";
import { currentTheme } from "../../shared/ui/theme.ts";
import { siteAddress } from "../../shared/url/site.ts";
import { keepTime } from "../../playback/replay/clock.ts";
import { followKeys } from "./keys.ts";
import { Narrator, type Shoot } from "../../playback/replay/replay-player.ts";
import type { Reel } from "../../playback/replay/bundle.ts";
import { StoryPage } from "./story-page.tsx";
import { askStudio } from "../../playback/engine/shared.ts";
import { NarratorContext } from "../../playback/replay/use.ts";

const shoot: Shoot = (plot, own) => askStudio((studio) => studio.shoot(plot, own));

export function startStory(root: HTMLElement, reel: Reel): void {
  currentTheme();
  document.documentElement.dataset["view"] = "story";
  const narrator = new Narrator(reel, shoot, !matchMedia("(prefers-reduced-motion: reduce)").matches);
  if (new URLSearchParams(location.search).get("autoplay") === "0") narrator.pause();
  flushSync(() =>
    createRoot(root).render(
      <NarratorContext value={narrator}>
        <StoryPage />
      </NarratorContext>,
    ),
  );
  keepTime(narrator);
  followKeys(narrator);
  onDroppedFile(
    (file) => void import("../../shared/link/open-file.ts").then(({ openInSandbox }) => openInSandbox(file)),
  );
  addEventListener("hashchange", () => void followLink());
  // After the first picture. If it fails, that is said when somebody needs it.
  requestAnimationFrame(() => setTimeout(() => void askStudio(async () => null).catch(() => null)));
}

/** The link of a run that is pasted into the address bar changes only the fragment. */
async function followLink(): Promise<void> {
  if (!(await import("../../shared/link/fragment.ts")).isLink(location.hash)) return;
  history.replaceState(null, "", siteAddress(location.hash));
  location.reload();
}
