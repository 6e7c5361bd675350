import { createContext } from "react";

/** Opens the tab of the sandbox's panel with this id, unfolds the panel and brings it into sight. */
export const ShowPanel = createContext<(id: string) => void>(() => {});
