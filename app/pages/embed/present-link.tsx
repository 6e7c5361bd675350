import { defineMessages } from "../../i18n/messages.ts";
import { useLang } from "../../i18n/store.ts";
import { INCLUDED_STORY } from "./included-story.ts";
import css from "./present-link.module.css";
import { useFrame } from "./state.ts";

const MESSAGES = defineMessages({ en: { present: "Present" }, zh: { present: "演示" } });

/** Starts the talk of a standalone file that is open in a window of its own. */
export function PresentLink() {
  const lang = useLang();
  const theme = useFrame(({ options }) => options.theme ?? "auto");
  if (INCLUDED_STORY === null || window.parent !== window) return null;
  return (
    <a className={css["present"]} href={`#present&lang=${lang}&theme=${theme}`}>
      {MESSAGES[lang].present}
    </a>
  );
}
