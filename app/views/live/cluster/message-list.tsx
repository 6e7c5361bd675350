import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { useView, useRunState } from "../../../playback/live/use.ts";
import { originOf } from "../../../playback/store/selectors.ts";
import { ProcessName } from "../process-name.tsx";
import { FlightActions } from "./flight-actions.tsx";
import { arrivalText, flightName } from "./flight-labels.ts";
import { GlyphIcon } from "./glyph-icon.tsx";
import { CLUSTER_MESSAGES } from "./messages.ts";
import css from "./stage.module.css";
import { TOOL_MESSAGES } from "./tool-messages.ts";

const LISTED = 40;

/** Lists the messages in flight, with the faults that can be applied to each. */
export default function MessageList() {
  const language = useLanguage();
  const messages = useMessages(TOOL_MESSAGES);
  const clusterMessages = useMessages(CLUSTER_MESSAGES);
  const origin = useRunState(originOf);
  const flights = useView((view) => view.flights);
  const listed = [...flights.values()].slice(0, LISTED);
  return (
    <div className={css["messages"]}>
      <p className={css["quiet"]}>{listed.length === 0 ? messages.messagesNone : messages.messagesHint}</p>
      <ul>
        {listed.map((flight) => (
          <li key={flight.id}>
            <div>
              <GlyphIcon kind={flight.lost === null ? flight.kind : "lost"} />
              <span>
                {flightName(language, flight)}
                <small>
                  <ProcessName id={flight.from} form="title" /> → <ProcessName id={flight.to} form="title" /> ·{" "}
                  {flight.term > 0 && `${clusterMessages.term(flight.term)} · `}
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
