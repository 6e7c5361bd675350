/** The layout of Raft's own picture: the members on a ring, and a row for each log. A phone has the staircase. */
import { PHONE_BELOW, type Room } from "../../scene/layout.ts";
import { PITCH, type RegisterCounts, type RegisterLayout, VOTES } from "./measures.ts";
import { ringLayout } from "./ring-layout.ts";
import { stairsLayout } from "./stairs-layout.ts";

/** The result is higher than the room if even the least sizes do not fit. */
export function registerLayout(room: Room, counts: RegisterCounts): RegisterLayout {
  return (room.width < PHONE_BELOW ? stairsLayout : ringLayout)(room, {
    ...counts,
    members: Math.max(1, counts.members),
  });
}

/** The height that a picture of this width asks for. */
export function registerHeight(width: number, counts: RegisterCounts): number {
  const { height } = registerLayout({ width, height: 0 }, counts);
  const snugger = PITCH.snug - PITCH.least;
  if (width < PHONE_BELOW) return height + counts.members * snugger;
  const forReasons = counts.isExercise ? VOTES.exercise - VOTES.narrow : 0;
  return height + forReasons + 3 * snugger;
}
