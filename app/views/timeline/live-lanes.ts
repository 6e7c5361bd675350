/** Builds the timeline's lanes for a live run. Each sandbox composes its own list from these. */
import type { Micros, Note, ProcessId } from "../../../engine/index.ts";
import type { Language } from "../../i18n/language.ts";
import type { Mirror } from "../../playback/store/mirror.ts";
import { leaderKind } from "../../playback/store/selectors.ts";
import { FRAME_MESSAGES } from "../sandbox/messages.ts";
import type { TimelineBand, TimelineLane } from "../stage/timeline/lane.ts";

/**
 * @param run the view at the furthest point simulated
 * @param end the time at which open bands end
 */
export type LaneSource = (run: Mirror, end: Micros, language: Language) => readonly TimelineLane[];

type FaultKind = "down" | "frozen" | "split";

/** For each note that concerns one process: the faults that it starts (true) or ends (false). */
const CHANGES: Readonly<Record<string, Partial<Record<FaultKind, boolean>>>> = {
  crashed: { down: true, frozen: false },
  panicked: { down: true, frozen: false },
  restarted: { down: false, frozen: false },
  paused: { frozen: true },
  resumed: { frozen: false },
  "cut-off": { split: true },
  "mended-off": { split: false },
};

function changeBy({ what, process, figures }: Note, id: ProcessId): Partial<Record<FaultKind, boolean>> {
  if (what === "healed") return { split: false };
  if (what !== "partitioned") return (process === id && CHANGES[what]) || {};
  const sides = String(figures["groups"])
    .split(" | ")
    .map((side) => side.split(" "));
  const own = sides.find((side) => side.includes(id));
  return own === undefined ? {} : { split: 2 * own.length <= sides.flat().length };
}

/** The spans in which a process was down, paused, or cut off from the majority. */
export function faultBands(run: Mirror, id: ProcessId, end: Micros, { find, lang }: Language): TimelineBand[] {
  // A client's restart is a scene, and is not among the faults.
  const restarts = run.members.has(id) ? [] : run.scenes.filter(({ what }) => what === "restarted");
  const faults = [...run.faults, ...restarts].toSorted((a, b) => a.event - b.event);
  const liveness = (run.lab?.clients.find((client) => client.id === id) ?? run.clients.get(id))?.liveness;
  return (["split", "frozen", "down"] as const).flatMap((kind) => {
    const bands: TimelineBand[] = [];
    let start: Note | null = null;
    const close = (from: Note, to: Micros): void => {
      const label = from.what === "partitioned" ? FRAME_MESSAGES[lang].partitioned : find(`fault.${from.what}`);
      bands.push({ kind, from: from.at, to: Math.max(to, from.at + 1), label: label ?? "" });
    };
    for (const note of faults) {
      const isOn = changeBy(note, id)[kind];
      if (isOn === false && start !== null) close(start, note.at);
      if (isOn !== undefined) start = isOn ? (start ?? note) : null;
    }
    // If the restart has dropped out of the scenes, only the crash is marked.
    if (start !== null) close(start, kind === "down" && liveness === "running" ? 0 : end);
    return bands;
  });
}

/** The faults that no process's lane shows, such as a cut link or a slow disk. Empty if there are none. */
export function networkLanes({ faults }: Mirror, end: Micros, { find, lang }: Language): TimelineLane[] {
  const notes = faults.filter(({ what }) => !(what in CHANGES) && what !== "partitioned" && what !== "healed");
  const bands = notes.map(({ what, at, means, process, figures }, i): TimelineBand => {
    const subject = process ?? [figures["from"], figures["to"]].filter(Boolean).join(" → ");
    const label = `${subject} ${find(`fault.${what}`) ?? what}`.trim();
    return {
      kind: means === "harm" ? "refused" : "woken",
      from: at,
      to: Math.max(at + 1, notes[i + 1]?.at ?? end),
      label,
    };
  });
  return bands.length === 0 ? [] : [{ name: FRAME_MESSAGES[lang].network, bands, main: false }];
}

/** One lane for all servers: which one leads or is the primary, and a cross at each crash or deleted lock. */
export function clusterLane(run: Mirror, end: Micros, language: Language): TimelineLane {
  const { leadsNamed, primary } = FRAME_MESSAGES[language.lang];
  const spans =
    leaderKind(run) === "primary"
      ? (run.lab?.primaries ?? []).map((span) => ({ ...span, label: primary(span.server) }))
      : run.leaderships.map((span) => ({ ...span, label: leadsNamed(span.leader, span.term) }));
  const crashes = run.memberIds
    .flatMap((id) => faultBands(run, id, end, language))
    .flatMap((band) => (band.kind === "down" ? { ...band, to: band.from + 1, label: "" } : []));
  const leading = spans.map(({ from, to, label }): TimelineBand => ({ kind: "leads", from, to: to ?? end, label }));
  const marks = run.landmarks.flatMap(({ what, at }): TimelineBand[] => {
    const label = language.find(`timeline.${what}`);
    return label === null ? [] : [{ kind: "refused", from: at, to: at + 1, label }];
  });
  const [first = "", ...others] = run.memberIds;
  return { name: [first, ...others.slice(-1)].join("–"), bands: [...leading, ...crashes, ...marks], main: false };
}
