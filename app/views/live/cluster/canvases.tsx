import { useEffect, useMemo, useRef } from "react";
import type { Flight } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { usePlayer, useView, useRunId } from "../../../playback/live/use.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { memberIds } from "../../../shared/view/facts.ts";
import { prepareCanvas } from "../../../shared/ui/canvas.ts";
import { usePalette } from "../../../shared/ui/palette.ts";
import { lazyPanel } from "../../boundary/lazy-panel.tsx";
import type { StageLayout } from "./geometry.ts";
import { interactionOf, useInteraction } from "./interaction.ts";
import { carriedLabel, flightLabel } from "./labels.ts";
import { CLUSTER_MESSAGES } from "./messages.ts";
import {
  clientFlights,
  drawClientMotion,
  drawMotion,
  type Drawn,
  labelRoomOf,
  looksTheSame,
  ringBox,
} from "./motion.ts";
import css from "./stage.module.css";

const FlightTip = lazyPanel(() => import("./flight-tip.tsx"));

/** How long the canvas for client messages stays visible after the last one. */
const LINGER_MS = 500;

/** Rewrites a message's label. */
export type Rewording = (label: string, flight: Flight, view: Mirror, lang: Lang) => string;

/** The stage's canvas layers, and the tooltip of the hovered message. */
export function Canvases({ layout, reword }: { readonly layout: StageLayout; readonly reword: Rewording | undefined }) {
  const language = useLanguage();
  const messages = useMessages(CLUSTER_MESSAGES);
  const runId = useRunId();
  const player = usePlayer();
  const palette = usePalette();
  const members = useView(memberIds);
  const box = useMemo(() => ringBox(layout, members), [layout, members]);
  const traffic = useRef<HTMLCanvasElement>(null);
  const motion = useRef<HTMLCanvasElement>(null);
  const pointedAt = useInteraction((interaction) => (interaction.opened === null ? interaction.pointedAt : null));

  useEffect(() => {
    if (motion.current === null || traffic.current === null) return undefined;
    const context = prepareCanvas(motion.current, box.width, box.height);
    const wide = prepareCanvas(traffic.current, layout.width, layout.height);
    if (context === null || wide === null) return undefined;
    context.translate(-box.x, -box.y);
    const interaction = interactionOf(runId);
    let drawn: Drawn | null = null;
    let wasIdle = true;
    let seen = 0;
    const off = player.onFrame((view, now) => {
      const { pointedAt } = interaction.getState();
      if (looksTheSame(drawn, view, now, pointedAt, layout)) return;
      drawn = { flights: view.flights, now, pointedAt };
      const inWords = (flight: Flight, label: string | null): string | null =>
        label && (reword?.(label, flight, view, language.lang) ?? label);
      const input = {
        view,
        now,
        layout,
        palette,
        pointedAt,
        room: labelRoomOf(layout, view.memberIds),
        label: (flight: Flight, broken: boolean) =>
          broken ? flightLabel(language, flight, true) : inWords(flight, flightLabel(language, flight, false)),
        carried: (flight: Flight) => inWords(flight, carriedLabel(language, view, flight)),
      };
      drawMotion(context, box, input);
      const idle = clientFlights(view).length === 0;
      if (!idle || !wasIdle) drawClientMotion(wide, input);
      // Showing or hiding the canvas costs a layout, so it stays visible between messages.
      if (!idle || performance.now() - seen > LINGER_MS) {
        if (!idle) seen = performance.now();
        if (traffic.current !== null && traffic.current.hidden !== idle) traffic.current.hidden = idle;
      }
      wasIdle = idle;
    });
    const offAttention = interaction.subscribe(() => player.invalidate());
    return () => {
      off();
      offAttention();
    };
  }, [layout, box, palette, language, player, runId, reword]);

  const whole = { width: layout.width, height: layout.height };
  const part = { left: box.x, top: box.y, width: box.width, height: box.height };
  return (
    <>
      <canvas ref={traffic} className={css["layer"]} style={whole} hidden aria-hidden />
      <canvas ref={motion} className={css["layer"]} style={part} role="img" aria-label={messages.stageCanvas} />
      {pointedAt === null ? null : <FlightTip id={pointedAt} layout={layout} />}
    </>
  );
}
