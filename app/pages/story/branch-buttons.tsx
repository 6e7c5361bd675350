import { useReplayPlayback, useReplayState } from "../../playback/replay/use.ts";
import { useStoryStrings } from "../../views/story/messages.ts";
import { Button } from "../../shared/ui/button.tsx";
import { type Alternative, alternativesOf } from "../../features/branches/alternatives.ts";
import css from "../../features/branches/branches.module.css";
import { MESSAGES } from "../../features/branches/messages.ts";

interface Props {
  readonly isAtEnd: boolean;
  readonly onChoose: (alternative: Alternative) => void;
}

/** The buttons under a story's scenes that open its alternative branches. */
export function BranchButtons({ isAtEnd, onChoose }: Props) {
  const { lang, of } = useStoryStrings();
  const replay = useReplayState((state) => state.replay);
  const chapter = useReplayState((state) => state.chapter);
  const undone = useReplayState((state) => state.undone);
  const all = alternativesOf(useReplayPlayback().story, { replay, chapter, undone }, isAtEnd);
  if (all.length === 0) return null;
  return (
    <div className={css["offers"]} role="group" aria-label={MESSAGES[lang].heading}>
      {all.map((one) => (
        <Button key={one.label[0]} onClick={() => onChoose(one)}>
          <ForkSign />
          {of(one.label)}
        </Button>
      ))}
    </div>
  );
}

function ForkSign() {
  return (
    <svg width="14" height="12" viewBox="0 0 14 12" fill="none" stroke="currentColor" strokeWidth="1.5" aria-hidden>
      <path d="M0 6h4c4 0 2-4.5 6-4.5h4M4 6c4 0 2 4.5 6 4.5h4" />
    </svg>
  );
}
