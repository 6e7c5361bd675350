import { useState } from "react";
import { useText } from "../../i18n/use-text.ts";
import { FIRST_LOCK_STORY, SUBJECT_SPECS, SUBJECT_SPEEDS } from "../../playback/live/subjects.ts";
import { usePlayer } from "../../playback/live/use.ts";
import { type Subject, subjectOf } from "../../playback/store/subject.ts";
import { useWorld } from "../../playback/store/use.ts";
import { setRunQuery } from "../../shared/url/location.ts";
import css from "./pages.module.css";

const SUBJECTS: readonly Subject[] = ["raft", "etcd", "labs"];

/** What this page can be about; choosing one starts a run of it. */
export function Subjects() {
  const text = useText();
  const player = usePlayer();
  const subject = useWorld(subjectOf);
  const isAuto = useWorld(({ speed }) => speed === "auto");
  const [coming, setComing] = useState<Subject | null>(null);
  const start = async (to: Subject): Promise<boolean> => {
    if (to === "labs") return await player.openStory(FIRST_LOCK_STORY);
    if (!isAuto) player.setSpeed(SUBJECT_SPEEDS[to]);
    const stands = await player.restart(SUBJECT_SPECS[to]);
    if (stands) player.play();
    return stands;
  };
  const open = async (to: Subject): Promise<void> => {
    if (to === subject) return;
    setComing(to);
    if (await start(to)) setRunQuery({ sandbox: to === "labs" ? "locks" : to });
    setComing(null);
  };
  return (
    <nav className={css["subjects"]} aria-label={text("app.subject")}>
      {SUBJECTS.map((id) => (
        <button
          key={id}
          type="button"
          aria-current={id === subject ? "page" : undefined}
          aria-busy={id === coming}
          onClick={() => void open(id)}
        >
          {text(`app.subject.${id}`)}
        </button>
      ))}
    </nav>
  );
}
