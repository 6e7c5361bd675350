import { type KeyboardEvent, useEffect, useId, useRef, useState } from "react";
import { useStore } from "zustand";
import { Button } from "../../shared/ui/button.tsx";
import { heightFor } from "./draw/sheet.ts";
import { DiagramCanvas } from "./easel.ts";
import type { LoadedChart, DiagramModel } from "./inquiry.ts";
import { explainPicked, KEYS } from "./keys.ts";
import { Steps } from "./lists.tsx";
import css from "./view.module.css";

/** The diagram's canvas, with a tooltip for the selected event. */
export function Plot({ model, charted }: { readonly model: DiagramModel; readonly charted: LoadedChart }) {
  const { reader, narrator } = charted;
  const [canvas, tip, keys] = [useRef<HTMLCanvasElement>(null), useRef<HTMLDivElement>(null), useId()];
  const [hasCaptions, setHasCaptions] = useState(true);
  const picked = useStore(model.store, (state) => state.picked);
  useEffect(() => {
    if (canvas.current === null) return undefined;
    canvas.current.focus({ preventScroll: true });
    return new DiagramCanvas(canvas.current, model, (drawing, scale) => {
      setHasCaptions(drawing.hasCaptions);
      if (!drawing.reader.has(drawing.picked)) return;
      const { at, lane } = drawing.reader.spot(drawing.picked);
      tip.current?.style.setProperty("--part", String(Math.max(0, Math.min(1, drawing.x(at) / drawing.frame.width))));
      tip.current?.style.setProperty("top", `${(drawing.y(lane) + 18) * scale}px`);
    }).setUp();
  }, [model, canvas, tip]);
  const onKeyDown = (event: KeyboardEvent): void => {
    const act = KEYS[event.key];
    if (act === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    act(model, event.shiftKey);
  };
  const ask = (): void => {
    canvas.current?.focus();
    explainPicked(model);
  };
  return (
    <>
      <Steps model={model} charted={charted} unseen={hasCaptions} />
      <div className={css["plot"]} style={{ minHeight: heightFor(reader.chart) }}>
        <canvas
          ref={canvas}
          // oxlint-disable-next-line jsx-a11y/no-interactive-element-to-noninteractive-role -- it has keys of its own
          role="application"
          tabIndex={0}
          aria-label={narrator.strings.diagram}
          aria-describedby={keys}
          onKeyDown={onKeyDown}
        />
        <div ref={tip} className={css["tip"]} aria-live="polite" aria-atomic>
          {reader.has(picked) ? (
            <p>
              <time>{narrator.instant(reader.at(picked), 4)}</time> <span>{narrator.event(picked)}</span>
              <Button look="solid" onClick={ask}>
                {narrator.strings.why}
              </Button>
            </p>
          ) : null}
        </div>
      </div>
      <p id={keys} className={css["keys"]}>
        {narrator.strings.keys}
      </p>
    </>
  );
}
