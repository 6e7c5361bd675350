/** The story as readers see it, at the editor's playhead. */
import { isTravelling } from "../../playback/replay/state.ts";
import { useReplayPlayback, useReplayState } from "../../playback/replay/use.ts";
import { useCodeViews } from "../../views/story/lazy-views.ts";
import { SceneCount } from "../../views/story/scene-count.tsx";
import { useStoryStrings } from "../../views/stage/words/messages.ts";
import { FittedStage } from "../../views/story/stage/fitted-stage.tsx";
import { useTalkStrings } from "../talk/messages.ts";
import { useEditor, useEditorState } from "./editor.ts";
import { leaveFor } from "./leave.ts";
import { useEditorStrings } from "./messages.ts";
import css from "./page.module.css";

export function Preview() {
  const [strings, messages, { count }, editor] = [useStoryStrings(), useEditorStrings(), useTalkStrings(), useEditor()];
  const { title, scenes } = useReplayState(({ chapter }) => chapter);
  const index = useReplayState(({ scene }) => scene);
  const scene = scenes[index];
  const isPassed = useReplayState(isTravelling);
  const failure = useEditorState((state) => state.failure);
  const code = useCodeViews(useReplayPlayback().story);
  return (
    <section className={css["preview"]} aria-label={messages.preview}>
      <div className={css["bar"]}>
        <h2>{messages.preview}</h2>
        <span role="alert">{failure === null ? null : messages.failed(failure)}</span>
        <button type="button" onClick={() => leaveFor("play", editor)}>
          {messages.done}
        </button>
      </div>
      <div className={css["card"]}>
        <h3>{strings.of(title)}</h3>
        <small>
          <SceneCount format={count} />
        </small>
        <div className={css["room"]} inert>
          <FittedStage />
        </div>
        <p className={css["caption"]} data-passed={isPassed ? "" : undefined}>
          <b>{scene?.edge ? strings.edges[scene.edge] : scene && strings.of(scene.title)}</b>{" "}
          {scene && strings.of(scene.text)}
        </p>
        {code && <code.StoryCode />}
      </div>
    </section>
  );
}
