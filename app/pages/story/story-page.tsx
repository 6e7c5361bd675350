/** A story: its words on one side, its stage on the other, its time below. */
import { COURSE } from "virtual:course";
import { useEffect } from "react";
import { useReplayPlayback, useReplayState } from "../../playback/replay/use.ts";
import { siteUrl } from "../../shared/url/site.ts";
import css from "../../views/story/page.module.css";
import { Stage } from "../../views/story/stage/stage.tsx";
import { useWords } from "../../views/story/strings.ts";
import { Timeline } from "../../views/story/timeline/timeline.tsx";
import { Further } from "./further.tsx";
import { Head } from "./head.tsx";
import { Notices } from "./notices.tsx";
import { Offers } from "./offers.tsx";
import { Prose } from "./prose.tsx";
import { useBranches } from "./use-branches.tsx";

export function StoryPage() {
  const words = useWords();
  const { id, script } = useReplayPlayback().story;
  const system = useReplayState(({ replay }) => replay.lab?.system);
  const { title, heading } = useReplayState(({ chapter }) => chapter);
  const futures = useBranches();
  useEffect(() => {
    document.title = `${words.of(title)} · Lockstep`;
  }, [words, title]);
  return (
    <div className={css["page"]}>
      <Head />
      <main className={css["story"]}>
        <h1>{words.of(heading)}</h1>
        {futures.view ?? <Stage />}
        <div className={css["words"]}>
          <Prose />
          {futures.offers}
          <Further />
          <Notices />
        </div>
        <Offers />
        {futures.view === null ? <Timeline /> : null}
        <p className={css["real"]}>
          {id === COURSE[0]?.id
            ? words.realLock
            : `${words.of(script.term)} · ${system === undefined ? words.realRaft : words.lab.real(system)}`}{" "}
          <a href={siteUrl("LICENSES.txt")}>{words.licences}</a>
        </p>
      </main>
    </div>
  );
}
