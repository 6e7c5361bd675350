/** The parts of the page's source that the build of its stills uses. */
export { windowsToDraw } from "../../../app/pages/home/still/drawn-windows.ts";
export { sliced, stillPath } from "../../../app/pages/home/still/file.ts";
export { placeIn } from "../../../app/pages/home/still/room.ts";
export { differsOnlyInLengths, makeStretchy } from "../../../app/pages/home/still/stretch.ts";
export { isStillName, nearestWindow } from "../../../app/pages/home/still/windows.ts";
export { CLEARANCE } from "../../../app/views/live/stack/picture/measures.ts";
