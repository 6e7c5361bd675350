/** A story's stage. It shows the lock between its clients, or the servers and their data. */
import { clientName } from "../../../../engine/index.ts";
import { CARDS_MAX, hasFile, hostsAt, programsAt, rowAt, valueAt } from "../../../../engine/replay.ts";
import { useReplayFrame, useReplayPlayback, useReplayState } from "../../../playback/replay/use.ts";
import { useStoryStrings } from "../messages.ts";
import page from "../page.module.css";
import { SceneNumber } from "../scene-number.tsx";
import { buttonsAt, isOpen } from "./actions.ts";
import { holderNames, stringsFor } from "./card-text.ts";
import { fileAt } from "./file-state.ts";
import { LockQueueTable } from "./lists.tsx";
import { ProgramCard } from "./program-card.tsx";
import css from "./stage.module.css";
import { Servers } from "./servers.tsx";
import fileCss from "./programs.module.css";

let extra: typeof import("./extra-views.ts") | undefined;

/** Unlike React's `lazy`, loading these in advance needs no placeholder frame. */
export async function loadExtraViews(): Promise<void> {
  extra = await import("./extra-views.ts");
}

export function Stage() {
  const strings = useStoryStrings();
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
      aria-label={strings.stage}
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
        <SceneNumber n={first + now + 1} present />
      </button>
      <div className={css["capsule"]} data-hosts={hasHosts ? "" : undefined}>
        {open ? null : <LockStatusBadge />}
        {open || layout === "pair" ? null : <Queue />}
        {hasHosts ? extra && <extra.Hosts /> : <Servers open={open} />}
        {open && programs.length > 0 ? <LockQueueTable /> : null}
        {open && programs.length === 0 ? extra && <extra.ClusterData /> : null}
      </div>
      <FaultButtons open={open} />
      {open ? null : layout === "crowd" ? extra && <extra.Crowd /> : <Cards inRow={layout === "row"} />}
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

/** The fault buttons. They are keyed by position, so the focus stays when a label changes. */
function FaultButtons({ open }: { readonly open: boolean }) {
  const strings = useStoryStrings();
  const player = useReplayPlayback();
  const { replay, at } = useReplayFrame();
  const faults = buttonsAt(strings, player.story.script, replay, at, open);
  return (
    <div className={css["faults"]} data-aside="faults">
      {faults.map(([label, command], place) => (
        <button
          key={place}
          type="button"
          className={page["button"]}
          aria-disabled={!command}
          onClick={() => void (command && player.dispatch(command))}
        >
          {label}
        </button>
      ))}
      <small>{strings.clickServer}</small>
    </div>
  );
}

const SIGNS = {
  lead: "M3 24V2h15l-4 5.5 4 5.5H3",
  listing: "M0 5h3m3 0h14M0 12h3m3 0h14M0 19h3m3 0h14",
  version: "M8 3 5 21M15 3l-3 18M2 8.5h17M1 15.5h17",
};

/** Shows the lock (or other goal) with its actual holder, and the queue for it. */
function LockStatusBadge() {
  const replay = useReplayState((state) => state.replay);
  const strings = stringsFor(useStoryStrings(), replay);
  const holders = useReplayState(({ at }) => holderNames(strings, replay, at));
  const row = useReplayState(({ at }) => rowAt(replay, at));
  const prize = replay.lab?.goal ?? "lock";
  const shackle = holders === "" ? "M4.5 10V7a5.5 5.5 0 0 1 10.5-2" : "M4.5 10V7a5.5 5.5 0 0 1 11 0v3";
  return (
    <p className={css["lock"]} data-prize={prize}>
      <svg viewBox="0 0 20 24" aria-hidden>
        {prize === "lock" ? <rect y="10" width="20" height="14" rx="3" /> : null}
        <path d={prize === "lock" ? shackle : SIGNS[prize]} />
      </svg>
      <span>
        {strings.theLock} <b>{row?.value ?? (holders === "" ? strings.lockFree : strings.lockOf(holders))}</b>
        {row === null ? null : <small>{strings.lab.version(row.version)}</small>}
      </span>
    </p>
  );
}

/** The front of the queue with its ordering numbers, if the story has a label for them. */
function Queue() {
  const strings = useStoryStrings();
  const { replay, at } = useReplayFrame();
  const called = useReplayPlayback().story.script.staging?.order;
  if (called === undefined) return null;
  const queue = programsAt(replay, at)
    .flatMap(({ id, order }) => (order === undefined ? [] : { id, order }))
    .sort((a, b) => a.order - b.order);
  return (
    <ol className={css["queue"]} aria-label={strings.lab.line}>
      {queue.slice(0, CARDS_MAX).map(({ id, order }) => (
        <li key={id}>
          <b>{clientName(id)}</b> {strings.of(called)} {order}
        </li>
      ))}
      {queue.length > CARDS_MAX ? <li data-more="">+{queue.length - CARDS_MAX}</li> : null}
    </ol>
  );
}

/** The shared file that the lock protects. */
function SharedFile() {
  const strings = useStoryStrings();
  const fenced = useReplayState(({ replay, at }) => valueAt(replay.fenced, at));
  const last = useReplayState(({ replay, at }) => fileAt(replay, at).last);
  const lost = useReplayState(({ replay, at }) => fileAt(replay, at).lost);
  const token = last?.token ?? null;
  return (
    <div
      className={fileCss["file"]}
      role="group"
      aria-label={strings.file}
      data-lost-update={lost === undefined ? undefined : ""}
      data-fenced={fenced ? "" : undefined}
    >
      <small>{strings.file}</small>
      <b>{last === undefined ? strings.empty : strings.update(clientName(last.client))}</b>
      <span>
        {lost === undefined ? null : (
          <>
            <s>{strings.update(clientName(lost.client))}</s> {strings.lost}
          </>
        )}
        {fenced ? (token === null ? strings.checksNumbers : strings.takesFrom(token)) : null}
      </span>
    </div>
  );
}
