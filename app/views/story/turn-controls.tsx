import { openTurn, solutionOf } from "../../../engine/api/replay.ts";
import { useReplayPlayback, useReplayState } from "../../playback/replay/use.ts";
import { useStoryStrings } from "../stage/words/strings.ts";

/** The buttons of an unsolved turn, for the page, embeds and talks. After a wrong answer each of them first undoes it. */
export function TurnControls() {
  const [strings, player] = [useStoryStrings(), useReplayPlayback()];
  const turn = useReplayState(({ chapter }) => openTurn(chapter)?.turn);
  const canShow = useReplayState(
    ({ replay, at }) => turn !== undefined && (turn.isWrong || solutionOf(turn, replay, at) !== null),
  );
  const button = (label: string, act: () => Promise<void>) => (
    <button type="button" onClick={() => void act()}>
      {label}
    </button>
  );
  return turn === undefined ? null : (
    <>
      {turn.isWrong ? button(strings.tryAgain, () => player.retry()) : null} {button(strings.hint, () => player.hint())}{" "}
      {canShow ? button(strings.showMe, () => player.showMe()) : null}
    </>
  );
}
