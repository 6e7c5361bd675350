/** A story: its words on one side, its stage on the other, its time below. */
import { useEffect } from "react";
import { COURSE } from "virtual:course";
import { siteAddress } from "../../shared/url/site.ts";
import { Further } from "./further.tsx";
import { Head } from "./head.tsx";
import { Notices } from "./notices.tsx";
import { Offers } from "./offers.tsx";
import css from "./page.module.css";
import { Prose } from "./prose.tsx";
import { Stage } from "../../views/story/stage/stage.tsx";
import { Timeline } from "../../views/story/timeline/timeline.tsx";
import { useFutures } from "./use-branches.tsx";
import { useNarrator, useTelling } from "../../playback/replay/use.ts";
import { useWords } from "../../views/story/strings.ts";

export function StoryPage() {
  const words = useWords();
  const { id, script } = useNarrator().story;
  const system = useTelling(({ film }) => film.lab?.system);
  const { title, heading } = useTelling(({ chapter }) => chapter);
  const futures = useFutures();
  useEffect(() => {
    document.documentElement.lang = words.lang;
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
          <a href={siteAddress("LICENSES.txt")}>{words.licences}</a>
        </p>
      </main>
    </div>
  );
}
