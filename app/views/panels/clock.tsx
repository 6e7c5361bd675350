import { useEffect, useRef } from "react";
import { SECOND } from "../../../engine/index.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { usePlayer } from "../../playback/live/use.ts";
import { originOf } from "../../playback/store/origin.ts";
import { useWorld } from "../../playback/store/use.ts";
import { throttle } from "../../shared/ui/paced.ts";
import { writeText } from "../../shared/ui/write-text.ts";
import css from "./transport.module.css";

/** Faster updates are unreadable, and each one costs a layout. */
const READABLE_MS = 110;

/** Shows the simulated time. It updates the DOM outside React. */
export function Clock() {
  const language = useLanguage();
  const origin = useWorld(originOf);
  const player = usePlayer();
  const shown = useRef<HTMLOutputElement>(null);
  useEffect(() => {
    const write = throttle(READABLE_MS, (now: number) => {
      if (shown.current !== null) writeText(shown.current, language.number((now - origin) / SECOND, 3));
    });
    let asked = -1;
    const off = player.onFrame((_view, now) => {
      // Skip an unchanged time, so that the throttle does not delay the next change.
      if (now === asked) return;
      asked = now;
      write.call(now);
    });
    return () => {
      off();
      write.cancel();
    };
  }, [player, language, origin]);
  return (
    <output ref={shown} className={css["now"]} aria-label={language.text("transport.time")} aria-live="off">
      {language.number(0, 3)}
    </output>
  );
}
