import { useEffect, useRef } from "react";
import type { Flight, MessageId } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { usePlayer, useView } from "../../../playback/live/use.ts";
import { flightPoint } from "./flight-point.ts";
import type { StageLayout } from "./geometry.ts";
import { CLUSTER_MESSAGES } from "./messages.ts";
import css from "./stage.module.css";
import { flightTitle } from "./flight-labels.ts";

export default function FlightTip({ id, layout }: { readonly id: MessageId; readonly layout: StageLayout }) {
  const language = useLanguage();
  const messages = useMessages(CLUSTER_MESSAGES);
  const player = usePlayer();
  const tip = useRef<HTMLParagraphElement>(null);
  const flight = useView((view) => view.flights.get(id) ?? null);
  useEffect(
    () =>
      player.onFrame((view, now) => {
        const shown = view.flights.get(id);
        if (shown !== undefined && tip.current !== null) placeTip(tip.current, shown, now, layout);
      }),
    [player, id, layout],
  );
  return flight === null ? null : (
    <p ref={tip} className={css["tip"]} aria-hidden>
      {flightTitle(language, flight)}
      <span className={css["quiet"]}> {flight.term > 0 ? messages.term(flight.term) : null}</span>
    </p>
  );
}

/** Places the tooltip on the side of the message that has room. */
function placeTip(tip: HTMLElement, flight: Flight, now: number, layout: StageLayout): void {
  const from = layout.places.get(flight.from);
  const to = layout.places.get(flight.to);
  if (from === undefined || to === undefined) return;
  const at = flightPoint(flight, now, from, to);
  const room = layout.width - at.x > tip.offsetWidth + 24;
  const x = Math.round(at.x + (room ? 16 : -16 - tip.offsetWidth));
  tip.style.transform = `translate(${x}px, ${Math.round(at.y - 34)}px)`;
}
