/** Words the network's messages for screen readers. Only a message that is moving towards its receiver is in flight. */
import { type Flight, linked, nameOf } from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { flightName } from "./flight-labels.ts";
import { TOOL_MESSAGES } from "./tool-messages.ts";

const LISTED = 6;
const STATES = ["moving", "blocked", "held", "lost"] as const;

function stateOf({ cuts }: Mirror, { from, to, heldAt, lost }: Flight): (typeof STATES)[number] {
  if (lost !== null) return "lost";
  if (heldAt === null) return "moving";
  return linked(cuts, from, to) ? "held" : "blocked";
}

/** One sentence for the messages in flight, and one for each other state that a message is in. */
export function flightSummary(view: Mirror, language: Language): string[] {
  const messages = TOOL_MESSAGES[language.lang];
  return STATES.flatMap((state) => {
    const flights = [...view.flights.values()].filter((flight) => stateOf(view, flight) === state);
    if (flights.length === 0) return state === "moving" ? messages.summaryNone : [];
    const items = flights
      .slice(0, LISTED)
      .map((one) => messages.summaryItem(flightName(language, one), nameOf(view, one.from), nameOf(view, one.to)));
    const [listed, more] = [language.list(items), flights.length - items.length];
    const list = more > 0 ? messages.summaryMore(listed, more) : listed;
    return messages.summary(flights.length, messages.summaryStates[state], list);
  });
}
