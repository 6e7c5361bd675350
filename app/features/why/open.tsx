/** Opens the diagram in a dialog of its own, so that no page has to reserve space for it. */
import type { Question } from "../../../engine/api/explain.ts";
import { languageOf, loadLang } from "../../i18n/language.ts";
import { currentLang } from "../../i18n/store.ts";
import type { Playback } from "../../playback/playback.ts";
import { renderRoot } from "../../views/boundary/error-boundary.tsx";
import { Charts } from "./charts.ts";
import { DiagramModel } from "./model.ts";
import { detachedPlayhead } from "./playhead.ts";
import css from "./view.module.css";
import { DiagramView } from "./view.tsx";
import { MESSAGES } from "./text/narrator.ts";
import { returnFocus } from "../../shared/ui/focus.ts";
import { pushView } from "../../shared/url/history.ts";

let isOpen = false;

export async function openDiagram(playback: Playback, keepsRunning: boolean, question?: Question): Promise<void> {
  const lang = currentLang();
  await loadLang(lang);
  if (isOpen) return;
  isOpen = true;
  // Real clients would notice if their run's worker did other work.
  const charts = new Charts(keepsRunning ? null : playback.ownEngine?.());
  const [strings, leaving] = [MESSAGES[lang], new AbortController()];
  const source = keepsRunning ? detachedPlayhead(playback) : playback;
  const model = new DiagramModel(source, charts, languageOf(lang));
  const dialog = Object.assign(document.createElement("dialog"), {
    className: css["view"],
    ariaLabel: strings.diagram,
  });
  const unfollow = source.subscribe(() => model.follow());
  // This does not wait for the dialog's `close` event, which comes a frame later: Forward may be pressed before then.
  const close = (): void => {
    if (leaving.signal.aborted) return;
    leaving.abort();
    dialog.close();
    leaveHistory();
    isOpen = false;
    unfollow();
    charts.close();
    root.unmount();
    dialog.remove();
    returnFocus();
  };
  const root = renderRoot(dialog, <DiagramView model={model} strings={strings} onClose={close} />);
  // Each of these events may replace the run behind the dialog.
  for (const type of ["hashchange", "popstate", "drop"]) addEventListener(type, close, { signal: leaving.signal });
  const leaveHistory = pushView(close, () => void openDiagram(playback, keepsRunning, question));
  dialog.addEventListener("close", close);
  document.body.append(dialog);
  dialog.showModal();
  await model.start(question);
}
