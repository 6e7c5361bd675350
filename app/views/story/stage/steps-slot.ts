import { createContext } from "react";

/**
 * A page must not load the picture for a story that lacks it. So it only offers a place for the picture's numbered steps,
 * which is null until it is mounted. Without a provider, the steps stand above the picture.
 */
export const StepsSlot = createContext<HTMLElement | null | undefined>(undefined);
