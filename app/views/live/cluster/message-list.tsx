import type { Flight } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { useView, useRunState, useRunId } from "../../../playback/live/use.ts";
import { originOf } from "../../../playback/store/selectors.ts";
import { FlightActions } from "./flight-actions.tsx";
import { arrivalText, flightName } from "./flight-labels.ts";
import { GlyphIcon } from "./glyph-icon.tsx";
import { interactionOf } from "./interaction.ts";
import { CLUSTER_MESSAGES } from "./messages.ts";
import css from "./stage.module.css";
import { TOOL_MESSAGES } from "./tool-messages.ts";

const LISTED = 40;

/** Lists the messages in flight, as an alternative to the canvas for keyboards and screen readers. */
export default function MessageList() {
  const language = useLanguage();
  const messages = useMessages(TOOL_MESSAGES);
  const clusterMessages = useMessages(CLUSTER_MESSAGES);
  const origin = useRunState(originOf);
  const flights = useView((view) => view.flights);
  const interaction = interactionOf(useRunId());
  const listed = [...flights.values()].slice(0, LISTED);
  const point = (flight: Flight | null) => () => interaction.setState({ pointedAt: flight?.id ?? null });
  return (
    <div className={css["messages"]}>
      <p className={css["quiet"]}>{listed.length === 0 ? messages.messagesNone : messages.messagesHint}</p>
      <ul>
        {listed.map((flight) => (
          <li key={flight.id}>
            <div
              onPointerEnter={point(flight)}
              onPointerLeave={point(null)}
              onFocus={point(flight)}
              onBlur={point(null)}
            >
              <GlyphIcon kind={flight.lost === null ? flight.kind : "lost"} />
              <span>
                {flightName(language, flight)}
                <small>
                  {flight.from} → {flight.to} · {clusterMessages.term(flight.term)} ·{" "}
                  {arrivalText(language, flight, origin)}
                </small>
              </span>
              <FlightActions flight={flight} />
            </div>
          </li>
        ))}
      </ul>
      {flights.size > LISTED ? <p className={css["quiet"]}>{messages.messagesMore(flights.size - LISTED)}</p> : null}
    </div>
  );
}
