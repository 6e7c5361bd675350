/** Opens the diagram in a dialog of its own, so that no page has to reserve space for it. */
import type { Question } from "../../../engine/explain.ts";
import { languageOf, loadLang } from "../../i18n/language.ts";
import { currentLang } from "../../i18n/store.ts";
import type { Playback } from "../../playback/playback.ts";
import { renderRoot } from "../../views/boundary/error-boundary.tsx";
import { Charts } from "./charts.ts";
import { Inquiry } from "./inquiry.ts";
import { detachedPlayhead } from "./playhead.ts";
import css from "./view.module.css";
import { View } from "./view.tsx";
import { WORDS } from "./words/voice.ts";

let isOpen = false;

export async function openDiagram(playback: Playback, keepsRunning: boolean, question?: Question): Promise<void> {
  const lang = currentLang();
  await loadLang(lang);
  if (isOpen) return;
  isOpen = true;
  const [words, charts, leaving] = [WORDS[lang], new Charts(), new AbortController()];
  const source = keepsRunning ? detachedPlayhead(playback) : playback;
  const inquiry = new Inquiry(source, charts, languageOf(lang));
  const dialog = Object.assign(document.createElement("dialog"), { className: css["view"], ariaLabel: words.diagram });
  const unfollow = source.subscribe(() => inquiry.follow());
  const close = (): void => dialog.close();
  const root = renderRoot(dialog, <View inquiry={inquiry} words={words} onClose={close} />);
  // Each of these may put another run behind it.
  for (const type of ["hashchange", "popstate", "drop"]) addEventListener(type, close, { signal: leaving.signal });
  dialog.addEventListener("close", () => {
    isOpen = false;
    leaving.abort();
    unfollow();
    charts.close();
    root.unmount();
    dialog.remove();
  });
  document.body.append(dialog);
  dialog.showModal();
  await inquiry.start(question);
}
