import { useState } from "react";
import type { Flight, MessageId } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { originOf } from "../../../playback/store/selectors.ts";
import { useView, useRunState } from "../../../playback/live/use.ts";
import { PopoverAt } from "../../../shared/ui/popover.tsx";
import { WhyButton } from "../../why-button/why-button.tsx";
import { arrivalText, carriedEntries, flightTitle } from "./flight-labels.ts";
import { FlightActions } from "./flight-actions.tsx";
import { GlyphIcon } from "./glyph-icon.tsx";
import css from "./stage.module.css";
import { TOOL_MESSAGES } from "./tool-messages.ts";

interface Props {
  readonly message: MessageId;
  readonly x: number;
  readonly y: number;
  readonly onClose: () => void;
}

/** A popover with the fields of a message in flight, and the faults that can be applied to it. */
export default function FlightPopover({ message, x, y, onClose }: Props) {
  const language = useLanguage();
  const messages = useMessages(TOOL_MESSAGES);
  const flight = useView((view) => view.flights.get(message) ?? null);
  const [last, setLast] = useState<Flight | null>(flight);
  if (flight !== null && flight !== last) setLast(flight);
  const shown = flight ?? last;
  const title = useView((view) => (shown === null ? "" : flightTitle(language, shown, view)));
  if (shown === null) return null;
  return (
    <PopoverAt label={title} x={x} y={y} onClose={onClose}>
      <h3 className={css["popoverTitle"]}>
        <GlyphIcon kind={shown.lost === null ? shown.kind : "lost"} /> {title}
      </h3>
      <FlightFields flight={shown} />
      {flight === null ? <p className={css["quiet"]}>{messages.flightGone}</p> : <FlightActions flight={flight} />}
      <WhyButton question={{ about: "message", id: message }} />
    </PopoverAt>
  );
}

/** Fields that already have rows of their own. */
const SHOWN_FIELDS: ReadonlySet<string> = new Set(["term", "count"]);

function FlightFields({ flight }: { readonly flight: Flight }) {
  const language = useLanguage();
  const messages = useMessages(TOOL_MESSAGES);
  const origin = useRunState(originOf);
  const { text, seconds } = language;
  const rows: (readonly [string, string])[] = [];
  if (flight.term > 0) rows.push([messages.flightTerm, String(flight.term)]);
  rows.push([messages.flightSent, seconds(flight.sentAt - origin)]);
  if (flight.lost === null) rows.push([messages.flightArrives, arrivalText(language, flight, origin)]);
  else rows.push([messages.flightLost, text(`flight.lost.${flight.lost}`)]);
  if (flight.entryCount > 0) rows.push([messages.flightEntriesLabel, carriedEntries(language, flight).join("\n")]);
  if (flight.copyOf !== null) rows.push([messages.flightCopyOf, `#${flight.copyOf}`]);
  for (const [name, value] of Object.entries(flight.figures)) {
    if (SHOWN_FIELDS.has(name)) continue;
    const place = /^(\d+)\/(\d+)$/u.exec(String(value));
    rows.push([
      language.find(`field.${name}`) ?? name,
      name === "rule"
        ? language.translateText("rule", String(value), flight.figures)
        : place === null
          ? String(value)
          : text("entry.place", { term: place[1] ?? "", index: place[2] ?? "" }),
    ]);
  }
  return (
    <dl className={css["figures"]}>
      {rows.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}
