/** A described cluster in a settings form. It replaces the controls that could contradict the description. */
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { useRunState } from "../../../playback/live/use.ts";
import controls from "../../../shared/ui/controls.module.css";
import { DescribeButton } from "./button.tsx";
import { canDescribe } from "./can-describe.ts";
import { ENTRY_MESSAGES } from "./entry-messages.ts";
import css from "./setting.module.css";

export function ClusterSetting() {
  const { summary } = useMessages(ENTRY_MESSAGES);
  const { list } = useLanguage();
  const config = useRunState(({ spec }) => spec.config);
  const sites = config.topology?.sites.map(({ name }) => name);
  if (sites === undefined && !canDescribe(config)) return null;
  return (
    <div className={css["setting"]}>
      {sites && <p className={controls["what"]}>{summary(config.members, list(sites))}</p>}
      <DescribeButton />
    </div>
  );
}
