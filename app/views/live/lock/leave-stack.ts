import { createContext } from "react";

/** Called before the picker leaves one system's picture. A page adds its history entry here. */
export const OnLeaveStack = createContext<(next: "picture" | "own-view") => void>(() => undefined);
