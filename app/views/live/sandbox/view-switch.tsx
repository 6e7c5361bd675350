import { picturedIn } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useRunState, useView } from "../../../playback/live/use.ts";
import { showsStack } from "../../../playback/store/selectors.ts";
import { FRAME_MESSAGES } from "./messages.ts";
import css from "./sandbox.module.css";
import toggle from "./toggle.module.css";

/** Switches between a sandbox's own view and the whole stack. A run without a picture has only one view. */
export function ViewSwitch({ onChange }: { readonly onChange: (isStack: boolean) => void }) {
  const messages = useMessages(FRAME_MESSAGES);
  const hasPicture = useView(picturedIn) !== undefined;
  const isStack = useRunState(showsStack);
  if (!hasPicture) return null;
  return (
    <div className={css["switch"]}>
      <button type="button" className={toggle["toggle"]} aria-pressed={isStack} onClick={() => onChange(!isStack)}>
        {messages.stack}
      </button>
    </div>
  );
}
