import { messageOf } from "../../playback/engine/engine.ts";
import { goTo, type OwnPage } from "../handoff/source.ts";
import type { Editor } from "./editor.ts";

/** Opens the draft on another page. Back returns to the editor. */
export function leaveFor(page: OwnPage, editor: Editor): void {
  editor
    .publish()
    .then((run) => goTo(page, run))
    .catch((error: unknown) => editor.store.setState({ failure: messageOf(error) }));
}
