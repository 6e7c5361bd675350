/** The room that a slide keeps for an author's picture. In less, the picture would fold or leave out a layer. */
import type { Room } from "../../views/picture/scene/layout.ts";

/** In pixels, at 16 to the rem. Each is enough for nine members. */
export const PICTURE_ROOMS = {
  landscape: { width: 900, height: 360 },
  portrait: { width: 0, height: 524 },
} as const satisfies Record<string, Room>;

/** How far the stage is scaled down, so that it is laid out in at least that room. It is 1 until its size is known. */
export const scaleFor = (room: Room, least: Room): number =>
  room.width > 0 && room.height > 0 ? Math.min(1, room.width / least.width, room.height / least.height) : 1;
