/** The lock's capsule between its programs; or opened, with the servers in it and what they keep. */
import { clientName } from "../../../engine/index.ts";
import { programsAt } from "../../../engine/telling.ts";
import { Disc } from "../disc.tsx";
import { useNarrator, useTelling } from "../use.ts";
import { useWords } from "../words.ts";
import { Kept } from "./cluster/kept.tsx";
import { Faults } from "./faults.tsx";
import { SharedFile } from "./file.tsx";
import { Line } from "./lists.tsx";
import { ProgramCard } from "./program-card.tsx";
import { Servers } from "./servers.tsx";
import css from "./stage.module.css";

export function Stage() {
  const words = useWords();
  const narrator = useNarrator();
  const { programs } = useTelling(({ film }) => film);
  const { first, scenes } = useTelling(({ chapter }) => chapter);
  const now = useTelling(({ scene }) => scene);
  const holder = useTelling(({ film, at }) => programsAt(film, at).find(({ place }) => place === 0)?.id);
  const open = scenes[now]?.show === "servers";
  return (
    <section className={css["stage"]} aria-label={words.stage} data-open={open ? "" : undefined}>
      <button type="button" className={css["number"]} tabIndex={-1} onClick={() => void narrator.show(now)}>
        <Disc n={first + now + 1} present />
      </button>
      <div className={css["capsule"]}>
        {open ? null : (
          <p className={css["lock"]}>
            <svg viewBox="0 0 20 24" aria-hidden>
              <rect y="10" width="20" height="14" rx="3" />
              <path d={holder === undefined ? "M4.5 10V7a5.5 5.5 0 0 1 10.5-2" : "M4.5 10V7a5.5 5.5 0 0 1 11 0v3"} />
            </svg>
            <span>
              {words.theLock} <b>{holder === undefined ? words.lockFree : words.lockOf(clientName(holder))}</b>
            </span>
          </p>
        )}
        <Servers open={open} />
        {open && programs.length > 0 ? <Line /> : null}
        {open && programs.length === 0 ? <Kept /> : null}
      </div>
      <Faults open={open} />
      {open ? null : (
        <>
          {programs.map((program, i) => (
            <ProgramCard key={program.id} program={program} side={i === 0 ? "left" : "right"} />
          ))}
          <SharedFile />
        </>
      )}
    </section>
  );
}
