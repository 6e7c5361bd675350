/** The sandbox's keyboard shortcuts. They do not apply inside dialogs, or to keys that the focused control uses. */
import { useEffect } from "react";
import type { StepKind } from "../../../engine/index.ts";
import { usePlayer } from "../../playback/live/use.ts";
import { crashLeader } from "../../playback/playback.ts";

const TYPING = "input:not([type=checkbox]):not([type=radio]):not([type=range]), textarea, select, [contenteditable]";
const ARROWS =
  "[role=tab], [role=slider], [role=application], [role=menu], [role=radio], input[type=radio], input[type=range]";
const PRESSED = "button, a[href], summary, [role=button], [role=tab], [role=menuitem], input";
const CLOSED = "dialog, [role=dialog], [role=menu]";

/** Whether the control that has the focus wants this key for itself. */
export function keyIsTaken(target: EventTarget | null, key: string): boolean {
  if (!(target instanceof Element)) return false;
  if (target.closest(CLOSED) !== null || target.closest(TYPING) !== null) return true;
  if (key.startsWith("Arrow")) return target.closest(ARROWS) !== null;
  return key === " " && target.closest(PRESSED) !== null;
}

function openTab(place: number): boolean {
  const tab = document.querySelectorAll<HTMLElement>("aside [role=tab]")[place];
  tab?.focus();
  tab?.click();
  return tab !== undefined;
}

interface Props {
  readonly on: boolean;
  readonly onHelp: () => void;
}

export default function PageKeys({ on, onHelp }: Props) {
  const player = usePlayer();
  useEffect(() => {
    const act = (event: KeyboardEvent): boolean => {
      const kind: StepKind = event.altKey ? "role" : event.shiftKey ? "message" : "event";
      switch (event.key) {
        case " ":
          player.toggle();
          return true;
        case "ArrowRight":
          void player.step(kind);
          return true;
        case "ArrowLeft":
          void player.stepBack(kind);
          return true;
        case "?":
          onHelp();
          return true;
        case "l":
        case "L":
          crashLeader(player);
          return true;
        case "h":
        case "H":
          void player.dispatch({ type: "heal" });
          return true;
        default:
          return /^[1-4]$/.test(event.key) && openTab(Number(event.key) - 1);
      }
    };
    const onKeyDown = (event: KeyboardEvent): void => {
      if (event.defaultPrevented || event.ctrlKey || event.metaKey) return;
      if (!on && event.key !== "?") return;
      if (event.altKey && !event.key.startsWith("Arrow")) return;
      if (keyIsTaken(event.target, event.key)) return;
      if (act(event)) event.preventDefault();
    };
    window.addEventListener("keydown", onKeyDown);
    return () => window.removeEventListener("keydown", onKeyDown);
  }, [on, onHelp, player]);
  return null;
}
