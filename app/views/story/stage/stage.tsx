/** The lock's capsule between its programs; or opened, with the servers in it and what they keep. */
import { CARDS_MAX, hasFile, hostsAt } from "../../../../engine/replay.ts";
import { Disc } from "../disc.tsx";
import { useReplayPlayback, useReplayState } from "../../../playback/replay/use.ts";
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
  const player = useReplayPlayback();
  const { programs } = useReplayState(({ replay }) => replay);
  const { first, scenes } = useReplayState(({ chapter }) => chapter);
  const now = useReplayState(({ scene }) => scene);
  const hasHosts = useReplayState(({ replay }) => hostsAt(replay, 0).length > 0);
  const open = useReplayState(({ replay }) => isOpen(scenes[now], replay));
  const isPair = useReplayState(({ replay }) => programs.length <= 2 && hasFile(replay));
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
        onClick={() => void player.show(now)}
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
  const replay = useReplayState((state) => state.replay);
  return (
    <>
      <div className={css["cards"]}>
        {replay.programs.map((program, i) => (
          <ProgramCard key={program.id} program={program} side={inRow ? "row" : i === 0 ? "left" : "right"} />
        ))}
      </div>
      {hasFile(replay) ? <SharedFile /> : null}
    </>
  );
}
