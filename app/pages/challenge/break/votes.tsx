import { type Micros, timingOf } from "../../../../engine/index.ts";
import { isDetailed, type ProtocolReplay, serversAt, valueAt } from "../../../../engine/api/replay.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useReplayFrame } from "../../../playback/replay/use.ts";
import { TallyCard } from "../../../views/live/raft/tally-card.tsx";
import type { Traffic } from "../../../views/stage/raft/tally.ts";
import css from "./board.module.css";
import { BOARD_MESSAGES } from "./messages.ts";
import { useChallenge } from "./use.ts";

/** The sandbox's vote tally, at the playhead. A challenge about a lock has none. */
export function Votes() {
  const messages = useMessages(BOARD_MESSAGES);
  const { replay, at } = useReplayFrame();
  const { startsAt, spec } = useChallenge().story;
  const { protocol } = replay;
  if (protocol === undefined || !isDetailed(replay)) return null;
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- Many reasons make it scroll.
    <section className={css["votes"]} aria-label={messages.election} tabIndex={0}>
      <TallyCard
        elections={{
          candidacies: valueAt(protocol.candidacies, at),
          causes: replay.account.cost.causes,
          timing: timingOf(spec.config),
        }}
        view={trafficAt(protocol, at)}
        members={serversAt(replay, at)}
        now={startsAt + at}
      />
    </section>
  );
}

function trafficAt({ flights }: ProtocolReplay, at: Micros): Traffic {
  const inFlight = flights.filter(({ sentAt, endsAt }) => sentAt <= at && at < (endsAt ?? Infinity));
  return {
    flights: new Map(inFlight.map((flight) => [flight.id, { ...flight, lost: null }])),
  };
}
