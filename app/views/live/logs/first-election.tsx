/** Lets the user choose the first candidate of an exercise. The tally of its votes then takes this place. */
import { type ReactNode, useEffect, useRef } from "react";
import { useMessages } from "../../../i18n/store.ts";
import { usePlayer, useRunState, useView } from "../../../playback/live/use.ts";
import { awaitsFirstTimeout } from "../../../playback/store/selectors.ts";
import { Button } from "../../../shared/ui/button.tsx";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { named, slotsOf } from "../../stage/raft/tally.ts";
import css from "./logs.module.css";
import { LOGS_MESSAGES } from "./messages.ts";

export default function FirstElection({ children }: { readonly children: ReactNode }) {
  usePauseAfterDefeat();
  return useRunState(awaitsFirstTimeout) ? <Choices /> : children;
}

function Choices() {
  const messages = useMessages(LOGS_MESSAGES);
  const player = usePlayer();
  const labels = useRunState((state) => state.labels);
  const members = useView((view) => view.members);
  // A member reads its log when it boots, which takes the run's first instant.
  const isUnbooted = useRunState(({ view, goal }) => view.n === 0 && goal === null);
  useEffect(() => void (isUnbooted && player.runTo(1)), [player, isUnbooted]);
  return (
    <section className={css["choices"]} aria-label={messages.choices}>
      <div className={css["buttons"]}>
        {Array.from(members.values(), ({ id, liveness }) => (
          <Button
            key={id}
            disabled={liveness !== "running"}
            aria-label={messages.timesOut(named(labels, id))}
            onClick={() => void player.dispatch({ type: "time-out", process: id })}
          >
            {named(labels, id)}
          </Button>
        ))}
      </div>
      <p>{messages.choicesHelp}</p>
    </section>
  );
}

/** Whether the only candidate so far has all the answers that it will get, and has not won. */
function isDefeated(view: Mirror): boolean {
  const [first, second] = view.candidacies;
  if (first === undefined || second !== undefined || first.outcome === "won") return false;
  const isAnswering = [...view.flights.values()].some(({ to, lost }) => to === first.candidate && lost === null);
  const slots = slotsOf(first, first.halves.flat(), view);
  return !isAnswering && slots.every(({ state }) => state !== "in-flight" && state !== "saving");
}

/** The next election would replace the voters' reasons before they could be read. */
function usePauseAfterDefeat(): void {
  const player = usePlayer();
  const isDue = useRunState(({ view, loadedStory }) => loadedStory === undefined && isDefeated(view));
  const wasDue = useRef(isDue);
  useEffect(() => {
    if (isDue && !wasDue.current) player.pause();
    wasDue.current = isDue;
  }, [player, isDue]);
}
