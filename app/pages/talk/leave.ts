/** Where Escape and the exit button lead from a talk on the site, or in `talk.html`. */
import { currentLang } from "../../i18n/store.ts";
import { isSlider, type PresentationPlayback } from "../../playback/replay/controls.ts";
import { sceneIndex } from "../../playback/replay/state.ts";
import { withChanged } from "../../shared/url/location.ts";
import { siteUrl } from "../../shared/url/site.ts";
import { navigate } from "../navigate.ts";

export type Leave = (presentation: PresentationPlayback) => void;

/** Undefined inside another page's frame, which must keep showing the talk. */
export function usualExit(): Leave | undefined {
  if (window.parent !== window) return undefined;
  return "talk" in document.documentElement.dataset ? toChooser : toPage;
}

function toChooser(): void {
  location.hash = `lang=${currentLang()}`;
}

/** Returns to the page of this site that started the talk. A talk that was opened by its URL leads to its story. */
function toPage(presentation: PresentationPlayback): void {
  const { navigation } = globalThis as { readonly navigation?: { readonly canGoBack: boolean } };
  const isStartedHere = document.referrer.startsWith(new URL(".", siteUrl("")).href);
  if (isStartedHere && (navigation?.canGoBack ?? history.length > 1)) history.back();
  else navigate(pathOf(presentation));
}

function pathOf(presentation: PresentationPlayback): string {
  if (isSlider(presentation)) return `?control=${presentation.control.name}`;
  const { own, caseId } = presentation.info().bundle ?? {};
  if (caseId !== undefined) return `?story=${caseId}`;
  const scene = `scene=${sceneIndex(presentation.state) + 1}`;
  if (own === undefined) return `?story=${presentation.story.id}&${scene}`;
  return `?play&${scene}${withChanged(location.hash, { stop: null })}`;
}
