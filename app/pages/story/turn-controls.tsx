import { openTurn, solutionOf } from "../../../engine/replay.ts";
import { useNarrator, useTelling } from "../../playback/replay/use.ts";
import { useWords } from "../../views/story/strings.ts";

interface Props {
  readonly className?: string | undefined;
}

/** The buttons of an unsolved turn, for the page, embeds and talks. After a wrong answer each of them first undoes it. */
export function TurnControls({ className }: Props) {
  const [words, narrator] = [useWords(), useNarrator()];
  const turn = useTelling(({ chapter }) => openTurn(chapter)?.turn);
  const canShow = useTelling(
    ({ film, at }) => turn !== undefined && (turn.isWrong || solutionOf(turn, film, at) !== null),
  );
  const button = (label: string, act: () => Promise<void>) => (
    <button type="button" className={className} onClick={() => void act()}>
      {label}
    </button>
  );
  return turn === undefined ? null : (
    <>
      {turn.isWrong ? button(words.tryAgain, () => narrator.retry()) : null} {button(words.hint, () => narrator.hint())}{" "}
      {canShow ? button(words.showMe, () => narrator.showMe()) : null}
    </>
  );
}
