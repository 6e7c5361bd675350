import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { useView } from "../../../playback/live/use.ts";
import css from "./rules.module.css";
import { STATUS_MESSAGES } from "../../picture/headline/status-messages.ts";

/** A banner that warns that the run is not Raft while a rule is disabled. */
export default function DisabledRulesBanner() {
  const { text, list } = useLanguage();
  const messages = useMessages(STATUS_MESSAGES);
  const { broken } = useView((view) => view.settings);
  if (broken.length === 0) return null;
  return (
    <p className={css["off"]} role="note">
      <b>{messages.rulesOff}</b> {list(broken.map((rule) => text(`broken.${rule}`)))}
    </p>
  );
}
