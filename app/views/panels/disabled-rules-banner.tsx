import { useLanguage } from "../../i18n/use-text.ts";
import { useView } from "../../playback/live/use.ts";
import css from "./rules.module.css";

/** A banner that warns that the run is not Raft while a rule is disabled. */
export default function DisabledRulesBanner() {
  const { text, list } = useLanguage();
  const { broken } = useView((view) => view.settings);
  if (broken.length === 0) return null;
  return (
    <p className={css["off"]} role="note">
      <b>{text("rules.off")}</b> {list(broken.map((rule) => text(`broken.${rule}`)))}
    </p>
  );
}
