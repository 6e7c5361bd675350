import { useEffect, useRef } from "react";
import { usePlayer } from "../../playback/live/use.ts";
import { paced } from "../../shared/ui/paced.ts";
import { writeText } from "../../shared/ui/write-text.ts";
import css from "./pages.module.css";

/** Figures that change faster cannot be read, and each change costs a layout. */
const READABLE_MS = 200;

/** Written outside React: it changes with every message. */
export function FlightCount() {
  const player = usePlayer();
  const shown = useRef<HTMLSpanElement>(null);
  useEffect(() => {
    let last = "";
    const write = paced(READABLE_MS, (count: number) => {
      const words = String(count);
      if (shown.current === null || words === last) return;
      last = words;
      writeText(shown.current, words);
    });
    const off = player.onFrame((view) => write.call(view.flights.size));
    return () => {
      off();
      write.cancel();
    };
  }, [player]);
  return <span ref={shown} className={css["count"]} />;
}
