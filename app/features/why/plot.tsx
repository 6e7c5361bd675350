import { type KeyboardEvent, useEffect, useId, useRef, useState } from "react";
import { useStore } from "zustand";
import { Button } from "../../shared/ui/button.tsx";
import { heightFor } from "./draw/sheet.ts";
import { Easel } from "./easel.ts";
import type { Charted, Inquiry } from "./inquiry.ts";
import { askOfPicked, KEYS } from "./keys.ts";
import { Steps } from "./lists.tsx";
import css from "./view.module.css";

/** The diagram, with the words of the picked event beside that event. */
export function Plot({ inquiry, charted }: { readonly inquiry: Inquiry; readonly charted: Charted }) {
  const { reader, voice } = charted;
  const [canvas, tip, keys] = [useRef<HTMLCanvasElement>(null), useRef<HTMLDivElement>(null), useId()];
  const [hasCaptions, setHasCaptions] = useState(true);
  const picked = useStore(inquiry.store, (look) => look.picked);
  useEffect(() => {
    if (canvas.current === null) return undefined;
    canvas.current.focus({ preventScroll: true });
    return new Easel(canvas.current, inquiry, (sheet, scale) => {
      setHasCaptions(sheet.hasCaptions);
      if (!sheet.reader.has(sheet.picked)) return;
      const { at, lane } = sheet.reader.spot(sheet.picked);
      tip.current?.style.setProperty("--part", String(Math.max(0, Math.min(1, sheet.x(at) / sheet.frame.width))));
      tip.current?.style.setProperty("top", `${(sheet.y(lane) + 18) * scale}px`);
    }).setUp();
  }, [inquiry, canvas, tip]);
  const onKeyDown = (event: KeyboardEvent): void => {
    const act = KEYS[event.key];
    if (act === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    act(inquiry, event.shiftKey);
  };
  const ask = (): void => {
    canvas.current?.focus();
    askOfPicked(inquiry);
  };
  return (
    <>
      <Steps inquiry={inquiry} charted={charted} unseen={hasCaptions} />
      <div className={css["plot"]} style={{ minHeight: heightFor(reader.chart) }}>
        <canvas
          ref={canvas}
          // oxlint-disable-next-line jsx-a11y/no-interactive-element-to-noninteractive-role -- it has keys of its own
          role="application"
          tabIndex={0}
          aria-label={voice.words.diagram}
          aria-describedby={keys}
          onKeyDown={onKeyDown}
        />
        <div ref={tip} className={css["tip"]} aria-live="polite" aria-atomic>
          {reader.has(picked) ? (
            <p>
              <time>{voice.instant(reader.at(picked), 4)}</time> <span>{voice.event(picked)}</span>
              <Button look="solid" onClick={ask}>
                {voice.words.why}
              </Button>
            </p>
          ) : null}
        </div>
      </div>
      <p id={keys} className={css["keys"]}>
        {voice.words.keys}
      </p>
    </>
  );
}
