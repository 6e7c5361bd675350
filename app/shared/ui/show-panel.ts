import { createContext } from "react";

/** Opens the sandbox panel with this id, and scrolls it into view. */
export const ShowPanel = createContext<(id: string) => void>(() => {});

/** False in an embed, which leaves out the controls that open a drawer. */
export const HasDrawers = createContext(true);
