/** Connects a "Break it" challenge to the site's page. */
import { type ComponentType, useEffect, useLayoutEffect } from "react";
import { actionsOf, type BreakChallenge, type Move, movesOf } from "../../../../engine/api/challenge.ts";
import { isEqual } from "../../../../engine/index.ts";
import { computeOnWorker } from "../../../playback/engine/loader.ts";
import { type ChallengePlayback, createChallengePlayback } from "../../../playback/replay/challenge-player.ts";
import { loadViewsFor } from "../../../views/story/lazy-views.ts";
import { PlaybackProvider } from "../../playback-provider.tsx";
import { isClaim } from "../claims.tsx";
import type { AttemptProps } from "../page.tsx";
import { BreakBoard } from "./board.tsx";
import { replayAnswer, withoutFailingSolution } from "./verify.ts";

export async function breakAttempt(
  challenge: BreakChallenge,
  isOfCourse: boolean,
): Promise<ComponentType<AttemptProps>> {
  const checked = isOfCourse ? challenge : await withoutFailingSolution(challenge, computeOnWorker);
  const [player] = await Promise.all([createChallengePlayback(checked, computeOnWorker), loadViewsFor(checked.plot)]);
  return (props) => <Attempt player={player} {...props} />;
}

function Attempt({
  player,
  opened,
  onAttempt,
  onRestart,
  onVerdict,
  onSolution,
  ...around
}: AttemptProps & { readonly player: ChallengePlayback }) {
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => handleKey(event, player.shown);
    addEventListener("keydown", onKey);
    return () => removeEventListener("keydown", onKey);
  }, [player]);
  useLayoutEffect(() => {
    let isCurrent = true;
    let unsubscribe: (() => void) | undefined;
    const follow = (): void => {
      // The link's run stays its author's until the player changes it.
      const first = player.state.replay.userActions;
      let before: unknown;
      const report = (): void => {
        const { isSolved, state } = player;
        // A move counts as soon as it is made, since the page may be reloaded before its rerun ends.
        const actions = Array.isArray(state.pending) ? state.pending : state.replay.userActions;
        if (isEqual(before, [isSolved, actions])) return;
        before = [isSolved, actions];
        if (actions.length === 0 && (actions !== first || opened.origin === "course")) onRestart([]);
        else if (actions !== first) onAttempt(movesOf(player.challenge, actions));
        const isOwn = actions !== first || opened.origin === "player";
        onSolution(isSolved ? movesOf(player.challenge, player.taken) : undefined, isOwn);
      };
      report();
      unsubscribe = player.subscribe(report);
    };
    const open = async (): Promise<void> => {
      const moves = (opened.answer ?? []) as readonly Move[];
      if (isClaim(opened.origin) && opened.answer !== undefined) {
        const rejection = await replayAnswer(player, moves);
        if (isCurrent) onVerdict(rejection);
      } else await resume(player, moves);
      if (!isCurrent) return;
      follow();
      if (opened.origin === "course" && player.taken.length > 0) {
        await player.seek(0);
        player.play();
      }
    };
    // The rerun takes a moment, during which the previous outcome must not stay on the board.
    void player.seek(0);
    void open();
    return () => {
      isCurrent = false;
      unsubscribe?.();
    };
  }, [player, opened, onVerdict, onAttempt, onRestart, onSolution]);
  return (
    <PlaybackProvider playback={player}>
      <BreakBoard Provider={PlaybackProvider} {...around} />
    </PlaybackProvider>
  );
}

async function resume(player: ChallengePlayback, moves: readonly Move[]): Promise<void> {
  const saved = actionsOf(player.challenge, moves);
  const actions = Array.isArray(saved) ? saved : [];
  const { pending, replay } = player.state;
  if (actions.length > 0 || replay.userActions.length > 0 || Array.isArray(pending))
    await player.restore(actions, actions.at(-1)?.at ?? 0);
}

function handleKey(event: KeyboardEvent, player: ChallengePlayback): void {
  const { key, target, ctrlKey, metaKey, altKey } = event;
  const isIn = (selector: string): boolean => target instanceof Element && target.closest(selector) !== null;
  if (ctrlKey || metaKey || altKey || isIn("dialog, input, select")) return;
  if (key === "ArrowRight") void player.step("event");
  else if (key === "ArrowLeft") void player.stepBack("event");
  else if (key === " " && !isIn("button, summary")) player.toggle();
  else return;
  event.preventDefault();
}
