import { createContext } from "react";

/** A page must not load the picture for a story that lacks it. So it only offers a place for the picture's numbered steps. */
export const StepsSlot = createContext<HTMLElement | null>(null);
