import { usePlayback } from "../use.ts";
import type { LivePlayback } from "./controls.ts";

/** For the sandbox's views, which are only rendered for a live run. */
export const usePlayer = usePlayback as () => LivePlayback;
