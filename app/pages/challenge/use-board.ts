/** Tracks whose answer is on the board, and decides what is saved and what counts as solved. */
import { useCallback, useState } from "react";
import { isEqual } from "../../../engine/index.ts";
import { challengeStepId } from "../../../engine/api/replay.ts";
import type { Answer, NamedChallenge } from "../../shared/challenge/file.ts";
import { finishSteps } from "../../shared/progress.ts";
import type { Opened, Origin, Rejection } from "./claims.tsx";
import type { SavedAttempts } from "./saved-attempt.ts";

/** What the view of a challenge reports. The functions change only together with `opened`. */
export interface BoardEvents {
  /** A link's or an author's answer has been run and judged. */
  readonly onVerdict: (rejection: Rejection | null) => void;
  /** The player has changed the answer. */
  readonly onAttempt: (answer: Answer) => void;
  /** The player has gone back to the challenge's start, which is this answer. */
  readonly onRestart: (answer: Answer) => void;
  /** The answer on screen solves the challenge, or with undefined no longer does. */
  readonly onSolution: (answer: Answer | undefined, isOwn: boolean) => void;
}

export interface BoardState {
  readonly opened: Opened;
  /** The verdict on the opened answer: null if it is accepted, and undefined until it has been judged. */
  readonly rejection?: Rejection | null;
  readonly solution?: Answer | undefined;
  /** Whether the player has made the opened answer their own. */
  readonly isChanged?: boolean;
}

export interface Board extends BoardState {
  readonly origin: Origin;
  /** The player's latest attempt, even while the board shows another answer. */
  readonly attempt: Answer | undefined;
  readonly isSaved: boolean;
  /** Opens an attempt from another tab. Undefined if there is none, or if the present one could not be saved. */
  readonly openOther: (() => void) | undefined;
  readonly events: BoardEvents;
  readonly open: (origin: Origin, answer?: Answer) => void;
}

export function useBoard(named: NamedChallenge, first: BoardState, saved: SavedAttempts): Board {
  const [state, setState] = useState(() => {
    saved.open(first.opened);
    return first;
  });
  const [own, setOwn] = useState({ attempt: saved.first, isSaved: true });
  const { opened, isChanged } = state;
  const isWatching = opened.origin === "course";

  const open = useCallback(
    (origin: Origin, answer?: Answer) => {
      saved.open({ origin, answer });
      setState({ opened: { origin, answer } });
    },
    [saved],
  );
  // A report that arrives after another answer was opened is ignored.
  const update = useCallback(
    (fields: Partial<BoardState>) => setState((last) => (last.opened === opened ? { ...last, ...fields } : last)),
    [opened],
  );
  const onVerdict = useCallback((rejection: Rejection | null) => update({ rejection }), [update]);
  const change = useCallback(
    (attempt: Answer, isSaved: boolean) => {
      setOwn({ attempt, isSaved });
      update({ isChanged: true });
    },
    [update],
  );
  const onAttempt = useCallback(
    (attempt: Answer) => (isWatching ? undefined : change(attempt, saved.save(attempt))),
    [saved, isWatching, change],
  );
  const onRestart = useCallback(
    (start: Answer) => (isWatching ? open("player") : change(start, saved.save(undefined))),
    [saved, isWatching, open, change],
  );
  const onSolution = useCallback(
    (solution: Answer | undefined, isOwn: boolean) => {
      if (isWatching) return;
      update({ solution });
      if (isOwn && solution !== undefined && typeof named.source === "string")
        finishSteps(challengeStepId(named.source));
    },
    [named, isWatching, update],
  );
  const events = { onVerdict, onAttempt, onRestart, onSolution };
  const other = own.isSaved ? saved.other() : undefined;
  const switchTo = (attempt: Answer): void => {
    setOwn({ attempt, isSaved: true });
    open("player", attempt);
  };
  const openOther = other === undefined || isEqual(other, own.attempt) ? undefined : () => switchTo(other);
  return { ...state, ...own, openOther, origin: isChanged ? "player" : opened.origin, events, open };
}
