/** What a click on a server of a replay's stage does. */
import { createContext, use } from "react";
import { nameIn, type ProcessId } from "../../../../engine/index.ts";
import { useLang } from "../../../i18n/store.ts";
import { useReplayPlayback } from "../../../playback/replay/use.ts";
import { clickLabel, clickOn, type FaultTarget } from "../../stage/faults.ts";

export interface ServerClick {
  readonly label: string;
  readonly run: () => void;
}

/** Set while the page asks for the target of an action. A click then answers that question, and crashes nothing. */
export const TargetChoice = createContext<((server: ProcessId) => ServerClick) | null>(null);

export function useServerClick(): (server: FaultTarget) => ServerClick {
  const [player, lang, choice] = [useReplayPlayback(), useLang(), use(TargetChoice)];
  return (server) =>
    choice?.(server.id) ?? {
      label: clickLabel(server, nameIn(player.state.replay.account, server.id), lang),
      run: () => void player.dispatch(clickOn(server).command),
    };
}
