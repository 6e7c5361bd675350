import { Callers } from "../../../stage/stack/register/callers.tsx";
import { registerHeight } from "../../../stage/stack/register/layout.ts";
import { registerScenes } from "../../../stage/stack/register/scenes.ts";
import { StoryStack } from "./story-stack.tsx";

export function StoryRegister() {
  return (
    <StoryStack
      sceneAt={registerScenes}
      heightOf={(width, members) => registerHeight(width, { members, clients: 1 })}
      ownLayers={(scene) => ({ clients: <Callers scene={scene} />, store: null })}
    />
  );
}
