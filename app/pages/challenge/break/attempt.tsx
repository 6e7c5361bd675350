/** Connects a "Break it" challenge to the site's page. */
import { type ComponentType, useEffect } from "react";
import { actionsOf, type BreakChallenge, type Move, movesOf } from "../../../../engine/challenge.ts";
import { isEqual } from "../../../../engine/index.ts";
import { computeOnWorker } from "../../../playback/engine/loader.ts";
import { type ChallengePlayback, createChallengePlayback } from "../../../playback/replay/challenge-player.ts";
import { loadExtraViews } from "../../../views/story/extra.ts";
import { PlaybackProvider } from "../../playback-provider.tsx";
import type { AttemptProps } from "../page.tsx";
import { saveAttempt, savedAttempt } from "../saved-attempt.ts";
import { BreakBoard } from "./board.tsx";
import { replayAnswer } from "./verify.ts";

export async function breakAttempt(challenge: BreakChallenge): Promise<ComponentType<AttemptProps>> {
  const [player] = await Promise.all([createChallengePlayback(challenge, computeOnWorker), loadExtraViews()]);
  const saved = actionsOf(challenge, (savedAttempt(challenge) ?? []) as readonly Move[]);
  if (Array.isArray(saved) && saved.length > 0) await player.restore(saved, saved.at(-1)?.at ?? 0);
  addEventListener("keydown", (event) => handleKey(event, player));
  return (props) => <Attempt player={player} {...props} />;
}

function Attempt({
  player,
  claimed,
  onVerdict,
  onSolution,
  ...around
}: AttemptProps & { readonly player: ChallengePlayback }) {
  useEffect(() => {
    let [isCurrent, unsubscribe] = [true, (): void => undefined];
    const follow = (): void => {
      // The link's run stays its author's until the player changes it.
      const first = player.state.replay.userActions;
      let before: unknown;
      const report = (): void => {
        const { isSolved, state } = player;
        const actions = state.replay.userActions;
        if (isEqual(before, [isSolved, actions])) return;
        before = [isSolved, actions];
        if (actions !== first) saveAttempt(movesOf(player.challenge, actions));
        const isOwn = actions !== first || (claimed === undefined && isSolved);
        onSolution(isSolved ? movesOf(player.challenge, player.taken) : undefined, isOwn);
      };
      report();
      unsubscribe = player.subscribe(report);
    };
    if (claimed === undefined) follow();
    else
      void replayAnswer(player, claimed as readonly Move[]).then((rejection) => {
        if (isCurrent) onVerdict(rejection);
        return isCurrent && follow();
      });
    return () => {
      isCurrent = false;
      unsubscribe();
    };
  }, [player, claimed, onVerdict, onSolution]);
  return (
    <PlaybackProvider playback={player}>
      <BreakBoard {...around} />
    </PlaybackProvider>
  );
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
