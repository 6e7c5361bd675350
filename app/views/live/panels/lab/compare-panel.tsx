/** Links to the comparisons of the current case, or else of its lock. They open in a new tab, to keep the run. */
import { COMPARISONS, LAB_CASES } from "../../../../../engine/api/lock-labs.ts";
import { useMessages } from "../../../../i18n/store.ts";
import { useLanguage } from "../../../../i18n/use-text.ts";
import { useView, useRunState } from "../../../../playback/live/use.ts";
import { currentTheme } from "../../../../shared/ui/theme.ts";
import css from "./lab.module.css";
import { LAB_MESSAGES } from "./messages.ts";

export default function ComparePanel() {
  const { find, lang } = useLanguage();
  const messages = useMessages(LAB_MESSAGES);
  const currentStory = useRunState(({ story }) => story ?? "");
  const lock = useView(({ lab }) => lab?.lab);
  const forCase = COMPARISONS.filter(({ stories }) => stories.includes(currentStory));
  const forLock = COMPARISONS.filter(({ stories }) =>
    LAB_CASES.some(({ id, lab }) => lab.system === lock && stories.includes(id)),
  );
  const links = [
    ["", messages.compareAll],
    ...(forCase.length > 0 ? forCase : forLock).map(({ id }) => [`${id}/`, find(`lab.compare.${id}`) ?? id]),
  ];
  return (
    <div className={css["stories"]}>
      <p className={css["quiet"]}>{messages.compareAbout}</p>
      <ul>
        {links.map(([path, name]) => (
          <li key={path}>
            <a href={`compare/${path}?lang=${lang}&theme=${currentTheme()}`} target="_blank" rel="noreferrer">
              {name}
            </a>
          </li>
        ))}
      </ul>
    </div>
  );
}
