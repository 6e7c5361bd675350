/** Everything about a story that its bar has no room for. It lies over the stage, which keeps its size. */
import { Suspense, useEffect } from "react";
import { useReplayPlayback, useReplayState } from "../../playback/replay/use.ts";
import { siteUrl } from "../../shared/url/site.ts";
import { useStoryStrings } from "../../views/stage/words/strings.ts";
import { Timeline } from "../../views/story/timeline/timeline.tsx";
import { WhyButton } from "../../views/why-button/why-button.tsx";
import css from "./drawer.module.css";
import { RealEtcd } from "./lazy-real-etcd.ts";
import { LESSON_MESSAGES } from "./messages.ts";
import { SceneList } from "./scene-list.tsx";

export interface DrawerProps {
  readonly onClose: () => void;
}

/** On a phone it opens below the edge of the screen. */
const reveal = (drawer: HTMLElement | null): void => drawer?.scrollIntoView({ block: "nearest" });

export default function Drawer({ onClose }: DrawerProps) {
  const strings = useStoryStrings();
  const player = useReplayPlayback();
  const system = useReplayState(({ replay }) => replay.lab?.system);
  const hasBaseSpeed = useReplayState(({ atBaseSpeed }) => atBaseSpeed.length > 0);
  useEffect(() => {
    const onKey = ({ key }: KeyboardEvent): void => {
      if (key === "Escape" && document.querySelector("dialog[open]") === null) onClose();
    };
    addEventListener("keydown", onKey);
    return () => removeEventListener("keydown", onKey);
  }, [onClose]);
  return (
    <section ref={reveal} className={css["drawer"]} aria-label={LESSON_MESSAGES[strings.lang].allScenes}>
      <SceneList />
      <div className={css["time"]}>
        <Timeline />
        <p>
          <WhyButton />
          {hasBaseSpeed && (
            <button type="button" onClick={() => player.setBaseSpeed([])}>
              {strings.bendAgain}
            </button>
          )}
          <RelatedLinks />
        </p>
        <p>
          {system === undefined ? strings.realRaft : strings.lab.real(system)}
          <a href={siteUrl("LICENSES.txt")}>{strings.licences}</a>
        </p>
      </div>
    </section>
  );
}

/** The story's sliders and cases. */
function RelatedLinks() {
  const strings = useStoryStrings();
  const { script, hasStack } = useReplayPlayback().story;
  const { controls, cases, category } = script;
  return (
    <>
      <Suspense>{category === "running" && <RealEtcd />}</Suspense>
      {controls && <span>{strings.slider}</span>}
      {Object.entries(controls ?? {}).map(([name, question]) => (
        <a key={name} href={siteUrl(`?control=${name}`)}>
          {strings.of(question)}
        </a>
      ))}
      {cases && <span>{strings.more}</span>}
      {Object.entries(cases ?? {}).map(([id, title]) => (
        <a
          key={id}
          href={siteUrl(`?story=${id}${hasStack && !script.staging?.detail && category !== "running" ? "&stack" : ""}`)}
        >
          {strings.of(title)}
        </a>
      ))}
      {cases && (category === "lock" || category === "today") && <a href={siteUrl("compare/")}>{strings.lab.which}</a>}
    </>
  );
}
