import { useEffect, useLayoutEffect } from "react";
import { usePlayer, useRunState } from "../../playback/live/use.ts";
import { subjectOf } from "../../playback/store/selectors.ts";
import { type Panel, setPanelOpen, usePanelState } from "./panel-state.ts";
import { useSession } from "./session.ts";

/**
 * Returns the function that shows a panel: in its drawer, or on the page itself. It also shows the panel that a link
 * names, and tells the player which one to put into links.
 * @param isReady false while the page is loading, and its own panels are missing
 */
export function useShowPanel(panels: readonly Panel[], isReady: boolean): (id: string) => void {
  const player = usePlayer();
  const session = useSession();
  const subject = useRunState(subjectOf);
  const linked = useRunState((state) => state.linkTab);
  const { drawer, latest, isDebugging } = usePanelState();
  const onPage = isDebugging && subject === "labs" ? "code" : undefined;
  const reveal = (id: string | undefined): boolean => {
    const panel = panels.find((one) => one.id === id);
    if (panel !== undefined) setPanelOpen(panel, true, true);
    else usePanelState.setState({ drawer: null });
    if (id === "code") usePanelState.setState({ isDebugging: true });
    return panel !== undefined;
  };
  useLayoutEffect(() => {
    if (!isReady || usePanelState.getState().appliedLinkTab === linked) return;
    usePanelState.setState({ appliedLinkTab: linked });
    reveal(linked?.id);
  });
  const first = panels.find((panel) => panel.drawer === drawer)?.id;
  const shown = drawer === null ? onPage : (latest?.id ?? first);
  useEffect(() => player.tabOpened(shown), [player, shown]);
  return (id) => {
    if (subject !== "raft" && (id === "log" || id === "code")) session.setStack(id === "log");
    if (!reveal(id)) requestAnimationFrame(() => focusPanel(id));
  };
}

function focusPanel(id: string): void {
  const panel = document.querySelector<HTMLElement>(`[data-panel=${id}]`);
  (panel?.querySelector<HTMLElement>("textarea, input[type=text]") ?? panel)?.focus();
}
