import { currentLang } from "../../i18n/store.ts";
import { messageOf } from "../../playback/engine/engine.ts";
import { goTo, type OwnPage } from "../handoff/source.ts";
import type { Editor } from "./editor.ts";
import { EDITOR_MESSAGES } from "./messages.ts";
import { describeProblems } from "./problems.tsx";

/** Opens the draft on another page. Back returns to the editor. */
export function leaveFor(page: OwnPage, editor: Editor): void {
  const messages = EDITOR_MESSAGES[currentLang()];
  const { draft, playback } = editor.state;
  const problems = describeProblems(draft, messages, playback.state.replay.account);
  if (problems !== null && !confirm(`${problems}\n\n${messages.continueAnyway}`)) return;
  editor
    .publish()
    .then((run) => goTo(page, run))
    .catch((error: unknown) => editor.store.setState({ failure: messageOf(error) }));
}
