/** A Step button for each client on screen, which says what it will do. */
import { clientName, type LabClientView } from "../../../../engine/index.ts";
import { placeOf } from "../../../../engine/api/lock-labs.ts";
import { useMessages } from "../../../i18n/store.ts";
import { usePlayer } from "../../../playback/live/use.ts";
import css from "./debugger.module.css";
import { DEBUGGER_MESSAGES, type DebuggerMessages } from "./messages.ts";
import type { Position } from "./position.ts";
import { CLIENTS_SHOWN, useSelectedClient } from "./selection.ts";
import { stepClient } from "./session.ts";
import { usePositionOf, useSourceText } from "./use-clients.ts";

interface Props {
  readonly clients: readonly LabClientView[];
  readonly selected: LabClientView;
  /** The nearest clients that are not on screen. */
  readonly earlier: LabClientView | undefined;
  readonly later: LabClientView | undefined;
}

/** The clients on screen, which include the selected one. */
export function pageOf(all: readonly LabClientView[], selected: LabClientView): Omit<Props, "selected"> {
  const page = all.indexOf(selected) - (all.indexOf(selected) % CLIENTS_SHOWN);
  const first = Math.max(0, Math.min(page, all.length - CLIENTS_SHOWN));
  return {
    clients: all.slice(first, first + CLIENTS_SHOWN),
    earlier: all[first - 1],
    later: all[first + CLIENTS_SHOWN],
  };
}

export function StepButtons({ clients, selected, earlier, later }: Props) {
  const words = useMessages(DEBUGGER_MESSAGES);
  const player = usePlayer();
  const positionOf = usePositionOf();
  const source = useSourceText();
  const pager = (client: LabClientView | undefined, label: string, arrow: string) =>
    (earlier ?? later) === undefined ? null : (
      <button
        type="button"
        className={css["pager"]}
        aria-label={label}
        aria-disabled={client === undefined}
        onClick={() => client && useSelectedClient.setState(client.id, true)}
      >
        {arrow}
      </button>
    );
  return (
    <div className={css["steps"]}>
      {pager(earlier, words.earlier, "‹")}
      {clients.map((client) => (
        <button
          key={client.id}
          type="button"
          data-selected={client === selected ? "" : undefined}
          onClick={() => void stepClient(player, client.id)}
        >
          <b>{words.step(clientName(client.id))}</b> <span>{effectOf(positionOf(client), words, source)}</span>
        </button>
      ))}
      {pager(later, words.later, "›")}
    </div>
  );
}

function effectOf({ status, line }: Position, words: DebuggerMessages, source: string): string {
  if (status === "not-started") return words.start;
  if (status === "event" || status === "answer") return words.untilAwake;
  if (line === undefined || status === "paused") return words.status[status];
  const place = placeOf(source, line + 1);
  return status === "time" ? words.finishLine(place) : words.runLine(place);
}
