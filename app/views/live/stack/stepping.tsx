/** The buttons that step the whole stack. The debugger's session needs every listing, so it loads on demand. */
import { useEffect, useTransition } from "react";
import type { ProcessId } from "../../../../engine/index.ts";
import { useLang, useMessages } from "../../../i18n/store.ts";
import type { LivePlayback } from "../../../playback/live/controls.ts";
import { startStepping } from "../../../playback/live/stack.ts";
import { usePlayer, useRunState } from "../../../playback/live/use.ts";
import { isStepping } from "../../../playback/store/selectors.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { prefersStill } from "../../../shared/ui/use-media.ts";
import { useStepNote } from "../debugger/step-note.ts";
import { stepText } from "./choices.ts";
import { CONTROL_MESSAGES } from "./messages.ts";

function withSession(
  player: LivePlayback,
  action: (session: typeof import("../debugger/session.ts")) => unknown,
): void {
  import("../debugger/session.ts").then(action).catch((error: unknown) => player.reportError(error));
}

export function stepOf(player: LivePlayback, id: ProcessId): void {
  const isSlow = !prefersStill();
  withSession(player, ({ stepRequest }) => stepRequest(player, id, isSlow));
}

export function StepThroughButton() {
  const messages = useMessages(CONTROL_MESSAGES);
  const player = usePlayer();
  const isOn = useRunState(isStepping);
  // The stack shows no breakpoints, so those of the lock's own view must not stop a step.
  useEffect(
    () => (isOn ? withSession(player, ({ closeDebugger }) => closeDebugger(player)) : undefined),
    [isOn, player],
  );
  const [isBusy, whileBusy] = useTransition();
  const start = (): void => {
    if (isOn) withSession(player, ({ restart }) => restart(player));
    else if (!isBusy) whileBusy(() => startStepping(player));
  };
  return (
    <Button data-step={isOn ? undefined : ""} aria-busy={isBusy} onClick={start}>
      {isOn ? messages.startOver : messages.stepThrough}
    </Button>
  );
}

export function StepBackButton() {
  const { stepBack } = useMessages(CONTROL_MESSAGES);
  const player = usePlayer();
  return <Button onClick={() => withSession(player, ({ undoRequest }) => undoRequest(player))}>{stepBack}</Button>;
}

export function useStepText(): string | undefined {
  const lang = useLang();
  const note = useStepNote();
  return useRunState((state) => stepText(state, note, lang));
}
