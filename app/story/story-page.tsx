/** A story: its words on one side, its stage on the other, its time below. */
import { useEffect } from "react";
import { COURSE } from "virtual:course";
import { siteAddress } from "./addresses.ts";
import { Further } from "./further.tsx";
import { Head } from "./head.tsx";
import { Notices } from "./notices.tsx";
import { Offers } from "./offers.tsx";
import css from "./page.module.css";
import { Prose } from "./prose.tsx";
import { Stage } from "./stage/stage.tsx";
import { Timeline } from "./time/timeline.tsx";
import { useFutures } from "./use-futures.tsx";
import { useNarrator, useTelling } from "./use.ts";
import { useWords } from "./words.ts";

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
