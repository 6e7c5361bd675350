/** What the headline says about a turn, which is a scene that asks the reader to act. */
import { type EvaluatedTurn, isSuggestedAction } from "../../../engine/api/replay.ts";
import { isOver } from "../../playback/replay/state.ts";
import { useReplayState } from "../../playback/replay/use.ts";
import { useStoryStrings } from "../../views/stage/words/strings.ts";
import { commandLabel } from "../../views/story/controls/fault-offers.ts";
import { TurnControls } from "../../views/story/turn-controls.tsx";
import css from "./head.module.css";
import { LESSON_MESSAGES } from "./messages.ts";

/** The hint appears on request, or when playback reaches the end without an answer. */
export function TurnHelp({ turn }: { readonly turn: EvaluatedTurn }) {
  const strings = useStoryStrings();
  const isDue = useReplayState((state) => state.isHinted || isOver(state));
  return (
    <p className={css["help"]}>
      <TurnControls /> <span aria-live="polite">{isDue ? strings.of(turn.hint) : null}</span>
    </p>
  );
}

/** A turn is done once the playhead has reached its outcome. */
export function TurnResult() {
  const strings = useStoryStrings();
  const turn = useReplayState(
    ({ chapter, scene }) => chapter.scenes.slice(0, scene + 1).findLast((one) => one.turn)?.turn,
  );
  const isReached = useReplayState(({ at }) => at >= (turn?.doneAt ?? Infinity));
  const account = useReplayState(({ replay }) => replay.account);
  const isSkipped = useReplayState(({ isTurnSkipped }) => isTurnSkipped);
  const isNear = useReplayState(({ chapter, scene }) => chapter.scenes[scene - 1]?.turn !== undefined);
  const action = useReplayState(
    ({ replay }) => replay.asides?.ofActions[replay.userActions.findIndex((one) => one === turn?.doneBy)]?.[0],
  );
  if (!turn?.doneBy) return null;
  if (isSkipped)
    return (
      isNear && <p>{LESSON_MESSAGES[strings.lang].skipped(commandLabel(turn.doneBy.command, account, strings.lang))}</p>
    );
  const ownWay = `${strings.ownWay} ${action ? strings.of(action.title) : ""}`;
  return (
    isReached && <p className={css["done"]}>✓ {isSuggestedAction(turn, turn.doneBy.command) ? strings.done : ownWay}</p>
  );
}
