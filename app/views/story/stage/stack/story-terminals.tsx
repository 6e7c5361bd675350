/** The whole stack of a run without a lock. A story with a lock does not load these parts. */
import type { Lang } from "../../../../i18n/lang.ts";
import { useReplayPlayback } from "../../../../playback/replay/use.ts";
import { wordedLines } from "../../../live/panels/etcd/shell-messages.ts";
import { lessonFooters } from "../../../picture/layouts/lesson/additions.ts";
import { terminalScenes } from "../../../picture/layouts/lesson/terminal-scenes.ts";
import { Marks } from "../../../picture/paint/paint.tsx";
import { boxAt } from "../../../picture/scene/routes.ts";
import type { Scene } from "../../../picture/scene.ts";
import { StoreList } from "../../../picture/layouts/terminals/key-list.tsx";
import { keyListOf } from "../../../picture/layouts/terminals/rows.ts";
import type { TerminalScene } from "../../../picture/layouts/terminals/scene.ts";
import { Terminals } from "../../../picture/layouts/terminals/terminals.tsx";
import { type Layers, StoryStack } from "./story-stack.tsx";

/** A scene about the logs has no terminals in a low frame. */
function terminalLayers(scene: Scene | TerminalScene, lang: Lang): Layers | null {
  if (!("console" in scene)) return null;
  return {
    clients: <Terminals scene={scene} worded={(lines) => wordedLines(lines, lang)} />,
    store: (
      <StoreList
        scene={scene}
        list={keyListOf(scene)}
        instead={scene.table && <Marks of={scene.table.marks} within={boxAt(scene.layout.keys, 0)} />}
      />
    ),
  };
}

/** In a narrow room, the lesson on a key's numbers has only its terminal and its table. */
const NUMBERS_HEIGHT = 400;

export function StoryTerminals() {
  const hasNumbers = useReplayPlayback().story.script.staging?.detail === "key-numbers";
  return (
    <StoryStack
      sceneAt={terminalScenes}
      rowsOf={(...given) => ({ terminals: "usual", ...lessonFooters(...given) })}
      {...(hasNumbers && { heightOf: () => NUMBERS_HEIGHT })}
      ownLayers={terminalLayers}
    />
  );
}
