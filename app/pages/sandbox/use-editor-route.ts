/** Opens and leaves the editor, which the lock sandbox shows while its run has a user's program. `edit` in the URL opens it too. */
import { useEffect, useEffectEvent, useState } from "react";
import type { LabConfig } from "../../../engine/lab-stories.ts";
import { usePlayer } from "../../playback/live/use.ts";
import { readRunState } from "../../playback/store/run-state.ts";
import { queryParam, replaceUrl, runUrl } from "../../shared/url/location.ts";
import { usePanelState } from "./panel-state.ts";
import { useSession } from "./session.ts";

interface EditorRoute {
  readonly isOpening: boolean;
  readonly open: (from: string | LabConfig) => void;
  readonly close: () => void;
}

export const loadEditor = () => import("./code/code-sandbox.tsx");

export function useEditorRoute(): EditorRoute {
  const [player, session] = [usePlayer(), useSession()];
  const [isOpening, setOpening] = useState(false);
  const open = (from: string | LabConfig): void => {
    if (isOpening) return;
    setOpening(true);
    usePanelState.setState({ drawer: null, isDebugging: false });
    // A reload continues the run, so the URL must not name a starting point again.
    replaceUrl(runUrl({ sandbox: "locks" }));
    loadEditor()
      .then(({ openEditor }) => openEditor(player, from))
      .catch((error: unknown) => player.reportError(error))
      .finally(() => setOpening(false));
  };
  const follow = useEffectEvent(() => {
    const id = queryParam("edit");
    if (id !== null && (id !== "" || readRunState(player.runId).spec.config.lab?.source === undefined)) open(id);
  });
  // oxlint-disable-next-line react/set-state-in-effect -- the URL is read once, when the first run has opened
  useEffect(() => follow(), []);
  return { isOpening, open, close: () => void session.reset() };
}
