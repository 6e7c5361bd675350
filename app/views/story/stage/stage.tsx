/** The lock's capsule between its programs; or opened, with the servers in it and what they keep. */
import { CARDS_MAX, hasFile, hostsAt } from "../../../../engine/replay.ts";
import { Disc } from "../disc.tsx";
import { useNarrator, useTelling } from "../../../playback/replay/use.ts";
import { useWords } from "../strings.ts";
import { isOpen } from "./actions.ts";
import { Kept } from "./cluster/kept.tsx";
import { Crowd } from "./crowd.tsx";
import { Faults } from "./faults.tsx";
import { SharedFile } from "./file.tsx";
import { Hosts } from "./hosts.tsx";
import { Line } from "./lists.tsx";
import { Prize, Queue } from "./lock-status.tsx";
import { ProgramCard } from "./program-card.tsx";
import { Servers } from "./servers.tsx";
import css from "./stage.module.css";

export function Stage() {
  const words = useWords();
  const narrator = useNarrator();
  const { programs } = useTelling(({ film }) => film);
  const { first, scenes } = useTelling(({ chapter }) => chapter);
  const now = useTelling(({ scene }) => scene);
  const hasHosts = useTelling(({ film }) => hostsAt(film, 0).length > 0);
  const open = useTelling(({ film }) => isOpen(scenes[now], film));
  const isPair = useTelling(({ film }) => programs.length <= 2 && hasFile(film));
  const layout = isPair ? "pair" : programs.length > CARDS_MAX ? "crowd" : "row";
  return (
    <section
      className={css["stage"]}
      aria-label={words.stage}
      data-open={open ? "" : undefined}
      data-layout={open ? undefined : layout}
    >
      <button
        type="button"
        className={css["number"]}
        data-aside="number"
        tabIndex={-1}
        onClick={() => void narrator.show(now)}
      >
        <Disc n={first + now + 1} present />
      </button>
      <div className={css["capsule"]} data-hosts={hasHosts ? "" : undefined}>
        {open ? null : <Prize />}
        {open || layout === "pair" ? null : <Queue />}
        {hasHosts ? <Hosts /> : <Servers open={open} />}
        {open && programs.length > 0 ? <Line /> : null}
        {open && programs.length === 0 ? <Kept /> : null}
      </div>
      <Faults open={open} />
      {open ? null : layout === "crowd" ? <Crowd /> : <Cards inRow={layout === "row"} />}
    </section>
  );
}

function Cards({ inRow }: { readonly inRow: boolean }) {
  const film = useTelling((telling) => telling.film);
  return (
    <>
      <div className={css["cards"]}>
        {film.programs.map((program, i) => (
          <ProgramCard key={program.id} program={program} side={inRow ? "row" : i === 0 ? "left" : "right"} />
        ))}
      </div>
      {hasFile(film) ? <SharedFile /> : null}
    </>
  );
}
