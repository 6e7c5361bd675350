import type { ConsoleInput, ConsoleView, ProcessId } from "../../../../../engine/index.ts";
import { usePlayer, useView } from "../../../../playback/live/use.ts";
import { submission } from "../../../../playback/live/submit.ts";
import { readRunState } from "../../../../playback/store/run-state.ts";

export interface ConsoleControls {
  readonly view: ConsoleView;
  /** Sends a line to the prompt, or to the running command. */
  readonly line: (text: string) => void;
  readonly interrupt: () => void;
  readonly eof: () => void;
  readonly paste: (text: string) => void;
  /** Runs a command in the first terminal that is free. */
  readonly run: (command: string) => void;
}

/** Returns null if the run has no console. Without an open terminal `id`, returns the first. */
export function useConsole(id?: ProcessId): ConsoleControls | null {
  const player = usePlayer();
  const view = useView(({ etcd }) => (id && etcd?.terminals?.get(id)) ?? etcd?.console ?? null);
  if (view === null) return null;
  const send = (input: ConsoleInput): void => void player.dispatch({ type: "console", client: view.id, input });
  return {
    view,
    line: (text) => send({ do: "line", text }),
    paste: (text) => send({ do: "paste", text }),
    interrupt: () => send({ do: "interrupt" }),
    eof: () => send({ do: "eof" }),
    run: (text) => void player.dispatch(submission(readRunState(player.runId).view, view.id, text)),
  };
}
