/** The sandbox's keyboard shortcuts. They do not apply inside dialogs, or to keys that the focused control uses. */
import { useEffect } from "react";
import type { StepKind } from "../../../engine/index.ts";
import type { LivePlayback } from "../../playback/live/controls.ts";
import { usePlayer } from "../../playback/live/use.ts";
import { crashLeader } from "../../playback/playback.ts";
import { readRunState } from "../../playback/store/run-state.ts";
import { laneIds } from "../../shared/view/facts.ts";
import { repairsOf } from "../../views/live/stack/choices.ts";
import { toggleDrawer } from "./panel-state.ts";

const TYPING = "input:not([type=checkbox]):not([type=radio]):not([type=range]), textarea, select, [contenteditable]";
const ARROWS = "[role=slider], [role=application], [role=menu], [role=radio], input[type=radio], input[type=range]";
const PRESSED = "button, a[href], summary, [role=button], [role=menuitem], input";
const CLOSED = "dialog, [role=dialog], [role=menu]";

/** Whether the control that has the focus wants this key for itself. */
function keyIsTaken(target: EventTarget | null, key: string, clicked: Element | null): boolean {
  if (!(target instanceof Element)) return false;
  if (target.closest(CLOSED) !== null || target.closest(TYPING) !== null) return true;
  if (key.startsWith("Arrow")) return target.closest(ARROWS) !== null;
  return key === " " && target !== clicked && target.closest(PRESSED) !== null;
}

function reviveMembers(player: LivePlayback): void {
  const { view } = readRunState(player.runId);
  for (const repair of repairsOf(view))
    if ((repair.type === "restart" || repair.type === "resume") && laneIds(view).includes(repair.process))
      void player.dispatch(repair);
}

/** @returns whether the key is a shortcut */
function runShortcut({ key, altKey, shiftKey }: KeyboardEvent, player: LivePlayback, onHelp: () => void): boolean {
  const kind: StepKind = altKey ? "role" : shiftKey ? "message" : "event";
  if (key === " ") player.toggle();
  else if (key === "ArrowRight") void player.step(kind);
  else if (key === "ArrowLeft") void player.stepBack(kind);
  else if (key === "?") onHelp();
  else if (key.toLowerCase() === "l") crashLeader(player);
  else if (key.toLowerCase() === "h") void player.dispatch({ type: "heal" });
  else if (key.toLowerCase() === "r") reviveMembers(player);
  else if (key.toLowerCase() === "w" && readRunState(player.runId).view.register !== null)
    void import("../../views/live/stack/write.ts").then(({ writeNext }) => writeNext(player));
  else if (key === "1" || key === "2") toggleDrawer(key === "1" ? "details" : "settings");
  else return false;
  return true;
}

/** @param on whether the shortcuts are enabled. The help key always is. */
export function usePageKeys(on: boolean, onHelp: () => void): void {
  const player = usePlayer();
  useEffect(() => {
    // A button keeps the focus after a mouse click. Its user means Space to pause, and not to press it again.
    let clicked: Element | null = null;
    const onClick = ({ detail }: MouseEvent): void => {
      clicked = detail > 0 && document.activeElement?.matches("button") ? document.activeElement : null;
    };
    const onFocus = (): void => void (clicked = null);
    const onKeyDown = (event: KeyboardEvent): void => {
      if (event.defaultPrevented || event.ctrlKey || event.metaKey) return;
      if (!on && event.key !== "?") return;
      if (event.altKey && !event.key.startsWith("Arrow")) return;
      if (keyIsTaken(event.target, event.key, clicked)) return;
      if (runShortcut(event, player, onHelp)) event.preventDefault();
    };
    const listening = new AbortController();
    const { signal } = listening;
    window.addEventListener("click", onClick, { signal, capture: true });
    window.addEventListener("focusin", onFocus, { signal });
    window.addEventListener("keydown", onKeyDown, { signal });
    return () => listening.abort();
  }, [on, onHelp, player]);
}
