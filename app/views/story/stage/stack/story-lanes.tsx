import { useReplayState } from "../../../../playback/replay/use.ts";
import { memberScenes } from "../../../picture/layouts/lesson/member-scenes.ts";
import { StoryStack } from "./story-stack.tsx";

/** In pixels: the room that a lane asks for, and that for the row below them. */
const HEIGHTS = { lane: 62, foot: 60 };

export function StoryLanes() {
  const members = useReplayState(({ replay }) => replay.servers.length);
  return <StoryStack sceneAt={memberScenes} heightOf={() => members * HEIGHTS.lane + HEIGHTS.foot} />;
}
