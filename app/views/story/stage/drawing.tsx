/** A stage that shows one layer: the lock between its clients, or the servers and their data. */
import { CARDS_MAX, hasFile, hostsAt } from "../../../../engine/replay.ts";
import { useReplayState } from "../../../playback/replay/use.ts";
import "../../../shared/ui/css.ts";
import { useStoryStrings } from "../../stage/words/strings.ts";
import { ClusterData } from "./cluster/cluster-data.tsx";
import { Crowd } from "./crowd.tsx";
import { Hosts } from "./hosts.tsx";
import { Queue } from "./queue.tsx";
import { LockQueueTable } from "./lists.tsx";
import { LockStatusBadge, SharedFile } from "./lock-status.tsx";
import { ProgramCard } from "./program-card.tsx";
import css from "./stage.module.css";
import { Servers } from "./servers.tsx";

export function Drawing() {
  const strings = useStoryStrings();
  const { programs } = useReplayState(({ replay }) => replay);
  const servers = useReplayState(({ replay }) => replay.servers.length);
  const { scenes } = useReplayState(({ chapter }) => chapter);
  const now = useReplayState(({ scene }) => scene);
  const hasHosts = useReplayState(({ replay }) => hostsAt(replay, 0).length > 0);
  const open = (scenes[now]?.show ?? "lock") !== "lock" && !hasHosts;
  const isPair = useReplayState(({ replay }) => programs.length <= 2 && hasFile(replay));
  const layout = isPair ? "pair" : programs.length > CARDS_MAX ? "crowd" : "row";
  return (
    <section
      className={css["stage"]}
      aria-label={strings.stage}
      data-open={open ? "" : undefined}
      data-servers={servers > 5 ? "many" : servers > 3 ? "several" : undefined}
      style={{ "--servers": servers }}
      data-layout={open ? undefined : layout}
    >
      <div className={css["capsule"]} data-hosts={hasHosts ? "" : undefined}>
        {open ? null : <LockStatusBadge />}
        {open || layout === "pair" ? null : <Queue />}
        {hasHosts ? <Hosts /> : <Servers open={open} />}
        {open && programs.length > 0 ? <LockQueueTable /> : null}
        {open && programs.length === 0 ? <ClusterData /> : null}
      </div>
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
