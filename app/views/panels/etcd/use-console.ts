import type { ConsoleView } from "../../../../engine/index.ts";
import { usePlayer, useView } from "../../../playback/live/use.ts";

export interface ConsoleControls {
  readonly view: ConsoleView;
  /** Sends a line to the prompt, or to the running command. */
  readonly line: (text: string) => void;
  readonly interrupt: () => void;
  readonly eof: () => void;
  /** Runs a command, after interrupting any that is running. */
  readonly run: (command: string) => void;
}

/** Returns null if the run has no console. */
export function useConsole(): ConsoleControls | null {
  const player = usePlayer();
  const view = useView(({ etcd }) => etcd?.console ?? null);
  if (view === null) return null;
  const { id: client, busy } = view;
  const interrupt = (): void => void player.dispatch({ type: "console", client, input: { do: "interrupt" } });
  const line = (text: string): void => void player.dispatch({ type: "console", client, input: { do: "line", text } });
  return {
    view,
    line,
    interrupt,
    eof: () => void player.dispatch({ type: "console", client, input: { do: "eof" } }),
    run: (command) => {
      if (busy) interrupt();
      line(command);
    },
  };
}
