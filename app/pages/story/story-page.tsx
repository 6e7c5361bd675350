/** The story page: the scenes' text beside the stage, and the timeline below. */
import { COURSE } from "virtual:course";
import { useEffect } from "react";
import { useReplayPlayback, useReplayState } from "../../playback/replay/use.ts";
import { siteUrl } from "../../shared/url/site.ts";
import css from "../../views/story/page.module.css";
import { Stage } from "../../views/story/stage/stage.tsx";
import { useStoryStrings } from "../../views/story/strings.ts";
import { Timeline } from "../../views/story/timeline/timeline.tsx";
import { RelatedCases } from "./further.tsx";
import { Header } from "./head.tsx";
import { Notices } from "./notices.tsx";
import { Offers } from "./offers.tsx";
import { SceneList } from "./prose.tsx";
import { useBranches } from "./use-branches.tsx";

export function StoryPage() {
  const strings = useStoryStrings();
  const { id, script } = useReplayPlayback().story;
  const system = useReplayState(({ replay }) => replay.lab?.system);
  const { title, heading } = useReplayState(({ chapter }) => chapter);
  const futures = useBranches();
  useEffect(() => {
    document.title = `${strings.of(title)} · Lockstep`;
  }, [strings, title]);
  return (
    <div className={css["page"]}>
      <Header />
      <main className={css["story"]}>
        <h1>{strings.of(heading)}</h1>
        {futures.view ?? <Stage />}
        <div className={css["words"]}>
          <SceneList />
          {futures.offers}
          <RelatedCases />
          <Notices />
        </div>
        <Offers />
        {futures.view === null ? <Timeline /> : null}
        <p className={css["real"]}>
          {id === COURSE[0]?.id
            ? strings.realLock
            : `${strings.of(script.term)} · ${system === undefined ? strings.realRaft : strings.lab.real(system)}`}{" "}
          <a href={siteUrl("LICENSES.txt")}>{strings.licences}</a>
        </p>
      </main>
    </div>
  );
}
