import { useState } from "react";
import { useText } from "../../i18n/use-text.ts";
import { FIRST_LOCK_STORY, SUBJECT_SPECS, SUBJECT_SPEEDS } from "../../playback/live/subjects.ts";
import { usePlayer } from "../../playback/live/use.ts";
import { type SandboxKind, subjectOf } from "../../playback/store/subject.ts";
import { useWorld } from "../../playback/store/use.ts";
import { setRunQuery } from "../../shared/url/location.ts";
import css from "./pages.module.css";

const SUBJECTS: readonly SandboxKind[] = ["raft", "etcd", "labs"];

/** The header's Raft, etcd and Locks buttons. Each starts a new run. */
export function Subjects() {
  const text = useText();
  const player = usePlayer();
  const subject = useWorld(subjectOf);
  const isAuto = useWorld(({ speed }) => speed === "auto");
  const [loading, setLoading] = useState<SandboxKind | null>(null);
  const start = async (to: SandboxKind): Promise<boolean> => {
    if (to === "labs") return await player.openStory(FIRST_LOCK_STORY);
    if (!isAuto) player.setSpeed(SUBJECT_SPEEDS[to]);
    const opened = await player.restart(SUBJECT_SPECS[to]);
    if (opened) player.play();
    return opened;
  };
  const open = async (to: SandboxKind): Promise<void> => {
    if (to === subject) return;
    setLoading(to);
    if (await start(to)) setRunQuery({ sandbox: to === "labs" ? "locks" : to });
    setLoading(null);
  };
  return (
    <nav className={css["subjects"]} aria-label={text("app.subject")}>
      {SUBJECTS.map((id) => (
        <button
          key={id}
          type="button"
          aria-current={id === subject ? "page" : undefined}
          aria-busy={id === loading}
          onClick={() => void open(id)}
        >
          {text(`app.subject.${id}`)}
        </button>
      ))}
    </nav>
  );
}
