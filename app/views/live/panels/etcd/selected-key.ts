import { create } from "zustand";

/** The key whose history the Details drawer shows. */
export const useSelectedKey = create<{ readonly key: string | null }>(() => ({ key: null }));
