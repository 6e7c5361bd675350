import type { Command, Flight } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { usePlayer, useView } from "../../../playback/live/use.ts";
import { Button } from "../../../shared/ui/button.tsx";
import css from "./stage.module.css";
import { flightTitle } from "./flight-labels.ts";
import { TOOL_MESSAGES } from "./tool-messages.ts";

export function FlightActions({ flight }: { readonly flight: Flight }) {
  const language = useLanguage();
  const messages = useMessages(TOOL_MESSAGES);
  const player = usePlayer();
  const title = useView((view) => flightTitle(language, flight, view));
  const held = flight.heldAt !== null;
  const act = (action: string, command: Command, disabled = false) => (
    <Button
      aria-label={messages.flightAct(action, title)}
      disabled={disabled}
      onClick={() => void player.dispatch(command)}
    >
      {action}
    </Button>
  );
  const lost = flight.lost !== null;
  return (
    <div className={css["acts"]}>
      {held
        ? act(messages.flightRelease, { type: "release", message: flight.id })
        : act(messages.flightHold, { type: "hold", message: flight.id }, lost)}
      {act(messages.flightDrop, { type: "drop", message: flight.id }, lost)}
      {act(messages.flightDuplicate, { type: "duplicate", message: flight.id }, lost)}
    </div>
  );
}
