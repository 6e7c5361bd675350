/** The door of the diagram's chunk. It lays itself over whatever page asked, so no page has to keep a place for it. */
import { createRoot } from "react-dom/client";
import type { Question } from "../../../engine/explain.ts";
import { type Lang, languageOf, loadLang } from "../../i18n/language.ts";
import { Charts } from "./charts.ts";
import { Inquiry } from "./inquiry.ts";
import type { Source } from "./source.ts";
import css from "./view.module.css";
import { View } from "./view.tsx";
import { WORDS } from "./words/voice.ts";

let isOpen = false;

export async function openDiagram(source: Source, lang: Lang, question?: Question): Promise<void> {
  await loadLang(lang);
  if (isOpen) return;
  isOpen = true;
  const [words, charts, leaving] = [WORDS[lang], new Charts(), new AbortController()];
  const inquiry = new Inquiry(source, charts, languageOf(lang));
  const dialog = Object.assign(document.createElement("dialog"), { className: css["view"], ariaLabel: words.diagram });
  const root = createRoot(dialog, { onUncaughtError: () => (dialog.textContent = words.failed) });
  const unfollow = source.subscribe(() => inquiry.follow());
  const close = (): void => dialog.close();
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
  root.render(<View inquiry={inquiry} words={words} onClose={close} />);
  document.body.append(dialog);
  dialog.showModal();
  await inquiry.start(question);
}
