import { useEffect, useRef } from "react";
import { usePlayer } from "../../playback/live/use.ts";
import { throttle } from "../../shared/ui/paced.ts";
import { writeText } from "../../shared/ui/write-text.ts";
import css from "./pages.module.css";

/** Faster updates are unreadable, and each one costs a layout. */
const READABLE_MS = 200;

/** The number of messages in flight. It bypasses React, because it changes with every message. */
export function FlightCount() {
  const player = usePlayer();
  const shown = useRef<HTMLSpanElement>(null);
  useEffect(() => {
    let last = "";
    const write = throttle(READABLE_MS, (count: number) => {
      const label = String(count);
      if (shown.current === null || label === last) return;
      last = label;
      writeText(shown.current, label);
    });
    const off = player.onFrame((view) => write.call(view.flights.size));
    return () => {
      off();
      write.cancel();
    };
  }, [player]);
  return <span ref={shown} className={css["count"]} />;
}
