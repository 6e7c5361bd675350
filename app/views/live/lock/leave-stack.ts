import { createContext } from "react";

/** Called before the picker leaves the whole stack for a lock's own view. A page adds its history entry here. */
export const OnLeaveStack = createContext<() => void>(() => undefined);
