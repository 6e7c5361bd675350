/** The close-up of a lock: its clients, what it protects, and a small row of its servers. */
import { CARDS_MAX, hasFile, hostsAt } from "../../../../engine/api/replay.ts";
import { useReplayState } from "../../../playback/replay/use.ts";
import "../../../shared/ui/css.ts";
import { useStoryStrings } from "../../stage/words/strings.ts";
import { Crowd } from "./crowd.tsx";
import { Hosts } from "./hosts.tsx";
import { Queue } from "./queue.tsx";
import { LockStatusBadge, SharedFile } from "./lock-status.tsx";
import { ProgramCard } from "./program-card.tsx";
import { RecordCard } from "./record/record-card.tsx";
import { serverCountOf } from "./server-count.ts";
import { ServerRow } from "./server-row.tsx";
import css from "./stage.module.css";

export function Drawing() {
  const strings = useStoryStrings();
  const replay = useReplayState((state) => state.replay);
  const { programs, servers } = replay;
  const hasHosts = hostsAt(replay, 0).length > 0;
  const layout = programs.length <= 2 && hasFile(replay) ? "pair" : programs.length > CARDS_MAX ? "crowd" : "row";
  const hasRecord = layout === "pair" && replay.closeUp?.record !== undefined;
  return (
    <section
      className={css["stage"]}
      aria-label={strings.stage}
      data-servers={serverCountOf(servers.length)}
      style={{ "--servers": servers.length }}
      data-layout={layout}
      data-has-requests={replay.closeUp && ""}
      data-has-record={hasRecord ? "" : undefined}
    >
      <div className={css["capsule"]} data-hosts={hasHosts ? "" : undefined}>
        <LockStatusBadge />
        {layout !== "pair" && <Queue />}
        {hasHosts ? <Hosts showsSessions={!hasRecord} /> : <ServerRow />}
      </div>
      {hasRecord && <RecordCard />}
      {layout === "crowd" ? <Crowd /> : <Cards inRow={layout === "row"} />}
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
