import { picturedIn } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useRunState, useView } from "../../../playback/live/use.ts";
import { showsStack } from "../../../playback/store/selectors.ts";
import { FRAME_MESSAGES } from "./messages.ts";
import css from "./sandbox.module.css";
import toggle from "./toggle.module.css";

/** Switches between a sandbox's own view and the whole stack. Raft alone, and a run without a picture, have only one view. */
export function ViewSwitch({ onChange }: { readonly onChange: (isStack: boolean) => void }) {
  const messages = useMessages(FRAME_MESSAGES);
  const hasTwoViews = useView((view) => picturedIn(view) !== undefined && view.register === null);
  const isStack = useRunState(showsStack);
  if (!hasTwoViews) return null;
  return (
    <div className={css["switch"]}>
      <button type="button" className={toggle["toggle"]} aria-pressed={isStack} onClick={() => onChange(!isStack)}>
        {messages.stack}
      </button>
    </div>
  );
}
