import type { ReactNode } from "react";
import { create } from "zustand";

/** The notice about a reader's saved actions. It is loaded only for a reader who has some. */
export const useKeptNotice = create<{ readonly notice: ReactNode }>(() => ({ notice: null }));
