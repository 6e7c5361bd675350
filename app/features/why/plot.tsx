import { type KeyboardEvent, useEffect, useId, useRef, useState } from "react";
import { useStore } from "zustand";
import { Button } from "../../shared/ui/button.tsx";
import { heightFor } from "./draw/context.ts";
import { DiagramCanvas } from "./diagram-canvas.ts";
import type { DiagramModel, DiagramProps } from "./model.ts";
import { Steps } from "./lists.tsx";
import css from "./view.module.css";

/** The diagram's canvas, with a tooltip for the selected event. */
export function Plot({ model, charted }: DiagramProps) {
  const { reader, narrator } = charted;
  const [canvas, tip, keys] = [useRef<HTMLCanvasElement>(null), useRef<HTMLDivElement>(null), useId()];
  const [hasCaptions, setHasCaptions] = useState(true);
  const picked = useStore(model.store, (state) => state.picked);
  useEffect(() => {
    if (canvas.current === null) return undefined;
    canvas.current.focus({ preventScroll: true });
    return new DiagramCanvas(canvas.current, model, (ctx, scale) => {
      setHasCaptions(ctx.hasCaptions);
      if (!ctx.reader.has(ctx.picked)) return;
      const { at, lane } = ctx.reader.spot(ctx.picked);
      tip.current?.style.setProperty("--part", String(Math.max(0, Math.min(1, ctx.x(at) / ctx.frame.width))));
      tip.current?.style.setProperty("top", `${(ctx.y(lane) + 18) * scale}px`);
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

function explainPicked(model: DiagramModel): void {
  const { charted, picked, now } = model.state;
  if (picked !== 0) void model.ask({ about: "event", event: picked, at: charted?.reader.at(picked) || now });
}

/** Up selects the cause. Down selects the effect on the highlighted chain, or else the latest effect. */
function selectAlongChain(model: DiagramModel, way: "up" | "down"): void {
  const { charted, picked, answer } = model.state;
  if (charted === null) return;
  const [{ reader }, highlighted = []] = [charted, answer?.chains.flat()];
  if (picked === 0) return highlighted[0] === undefined ? model.step(-1) : model.pick(highlighted[0]);
  if (way === "up") return model.pick(reader.cause(picked));
  const { first, events } = reader.chart;
  model.pick(highlighted.find((link) => reader.cause(link) === picked) ?? first + events.cause.lastIndexOf(picked));
}

const KEYS: Readonly<Record<string, (model: DiagramModel, shifted: boolean) => void>> = {
  ArrowLeft: (model, shifted) => (shifted ? model.move(1, 0, 0.2) : model.step(-1)),
  ArrowRight: (model, shifted) => (shifted ? model.move(1, 0.2, 0) : model.step(1)),
  ArrowUp: (model) => selectAlongChain(model, "up"),
  ArrowDown: (model) => selectAlongChain(model, "down"),
  PageUp: (model) => model.step(-1, true),
  PageDown: (model) => model.step(1, true),
  Home: (model) => model.go(model.source.position().origin),
  End: (model) => model.go(Infinity),
  Enter: explainPicked,
  " ": (model) => model.source.toggle(),
  "+": (model) => model.zoom(2),
  "=": (model) => model.zoom(2),
  "-": (model) => model.zoom(0.5),
  "0": (model) => model.showWhole(),
};
