import type { CSSProperties } from "react";

/** The box that a menu or a popover is attached to. It stays inside the window, also if that shrinks meanwhile. */
export function anchorStyle(x: number, y: number, width = 1): CSSProperties {
  return {
    position: "fixed",
    left: `min(${x}px, 100% - ${width + 8}px)`,
    top: `min(${y}px, 100% - 8px)`,
    width,
    height: 1,
  };
}
