import { isFault, type Micros, type Note } from "../../../engine/index.ts";
import type { Mirror } from "./mirror.ts";

/** The latest fault or repair. Whatever happened before it is old news. */
export const lastAction = ({ notes }: Mirror): Note | undefined => notes.findLast(isFault);

export const lastActionAt = (view: Mirror): Micros => lastAction(view)?.at ?? -Infinity;
