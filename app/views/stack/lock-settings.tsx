import { useLang, useMessages } from "../../i18n/store.ts";
import { useRunState, useView } from "../../playback/live/use.ts";
import { FencingControl } from "../lock/fencing-control.tsx";
import { LockPicker } from "../lock/picker.tsx";
import { damageText, protectedResource } from "./lock-settings-model.ts";
import { CONTROL_MESSAGES } from "./messages.ts";
import css from "./stack.module.css";

/** The choice of lock, and the state and fencing of what it protects. A user's program decides both by itself. */
export default function LockSettings() {
  const messages = useMessages(CONTROL_MESSAGES);
  const isOwn = useRunState(({ spec }) => spec.config.lab?.source !== undefined);
  const resource = useView(protectedResource);
  const counter = resource?.counter;
  const damage = damageText(resource, useLang());
  return (
    <div className={css["settings"]}>
      <span data-control="">{!isOwn && <LockPicker isShort />}</span>
      <span data-control="">{!isOwn && resource && <FencingControl resource={resource} />}</span>
      <p>
        {counter && messages.counter} <b>{counter?.value}</b> {damage && <b className={css["warning"]}>({damage})</b>}
      </p>
    </div>
  );
}
