/** In a low frame, a story's title and buttons give way to its stage. */
import { useMedia } from "../../shared/ui/use-media.ts";

/** In pixels: the least height of a frame that is not low. A narrow frame has more lines of text. */
const LEAST_HEIGHT = { usual: 480, narrow: 576 };
const NARROW_BELOW = 576;

export const useIsLow = (): boolean =>
  useMedia(`(height < ${LEAST_HEIGHT.usual}px), (width < ${NARROW_BELOW}px) and (height < ${LEAST_HEIGHT.narrow}px)`);

export const leastHeightAt = (width: number): number => LEAST_HEIGHT[width < NARROW_BELOW ? "narrow" : "usual"];
