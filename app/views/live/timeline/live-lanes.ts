/** A live run's lanes: those of its account, with votes, and with the faults that no process's lane shows. */
import {
  HOLDS_SHOWN,
  isEqual,
  isFault,
  type Micros,
  nameIn,
  type ProcessId,
  SPANS_KEPT,
} from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { accountFor, namer } from "../../../shared/view/facts.ts";
import type { LaneBand } from "../../../shared/draw/lanes.ts";
import { markAt } from "../../stage/timeline/bands.ts";
import { lanesOf, type TimelineLane, withMarks } from "../../stage/timeline/lanes.ts";
import { LANE_MESSAGES } from "../../stage/timeline/messages.ts";
import { TIMELINE_MESSAGES } from "./messages.ts";
import { CLUSTER_MESSAGES } from "../cluster/messages.ts";

/** With more clients than this, they share one lane for holders and one for stale holders. */
const CLIENT_LANES_MAX = 5;
/** About the width of a run on the timeline. A long run's lanes are costly, and show nothing of less than a pixel. */
const PIXELS_PER_RUN = 500;
/** These notes begin or end a span, which another lane shows. */
const ON_LANES =
  /^(?:crashed|panicked|restarted|paused|resumed|cut-off|mended-off|partitioned|healed|request-delayed|request-released|disk-slow|disk-changed)$/;

/**
 * @param run the view at the furthest point simulated
 */
export function liveLanes(run: Mirror, end: Micros, language: Language): TimelineLane[] {
  const account = accountFor(run);
  const lanes = lanesOf(account, end, language.lang);
  const withVotes = withMarks(lanes, (of) =>
    run.candidacies.flatMap(({ candidate, votes: { [of]: vote } }) =>
      vote === undefined || vote.answer === "ignored" || candidate === of ? [] : markAt(`vote-${vote.answer}`, vote.at),
    ),
  );
  const isCrowd = run.lab !== null && account.clients.length > CLIENT_LANES_MAX;
  return [
    ...(isCrowd ? merged(lanes, language) : withVotes),
    ...networkLanes(run, end, language),
    ...diskLanes(run, end, language),
  ];
}

/** Whether building the lanes again can be skipped. Most changes of a view, such as heartbeats, are on no lane. */
export function hasSameLanes(before: Mirror, after: Mirror): boolean {
  const elapsed = after.at - before.at;
  if (elapsed > 0 && elapsed < after.at / PIXELS_PER_RUN) return true;
  return (
    before.candidacies === after.candidacies &&
    before.violation === after.violation &&
    isEqual(accountFor(before), accountFor(after))
  );
}

/** A long run drops its oldest holds and spans. The lanes are complete only from this time on. */
export function keptSince({ spans, lab }: Mirror): Micros {
  const ends = [...spans.values()].flatMap(({ to }) => to ?? []);
  const holds = [lab?.held ?? [], lab?.believed ?? []].map((list) => list.at(-HOLDS_SHOWN)?.from ?? 0);
  return Math.max(ends.length < SPANS_KEPT ? 0 : Math.min(...ends), ...holds);
}

/** The whole stack has room for few lanes. It has none for the resource, and its clients share theirs if they must. */
export function stackLanes(run: Mirror, end: Micros, language: Language, room: number): TimelineLane[] {
  const lanes = liveLanes(run, end, language).filter(({ of }) => of !== "file");
  if (lanes.length <= room || lanes.some(({ of }) => of === "key")) return lanes;
  return run.lab === null ? lanes.slice(-room) : merged(lanes, language);
}

/** Each band names all the disks that are slow during it. Empty if none ever was. */
function diskLanes(run: Mirror, end: Micros, { lang, list }: Language): TimelineLane[] {
  const changes = accountFor(run).events.filter(({ what }) => what === "disk-slow" || what === "disk-changed");
  const slow = new Set<ProcessId>();
  const bands = changes.flatMap(({ what, at, process }, i): LaneBand[] => {
    if (process === null) return [];
    if (what === "disk-slow") slow.add(process);
    else slow.delete(process);
    const label = `${list([...slow].toSorted().map(namer(run, "short")))}: ${CLUSTER_MESSAGES[lang].slowDisk}`;
    return slow.size === 0
      ? []
      : [{ ...markAt("failure", at, label), to: Math.max(at + 1, changes[i + 1]?.at ?? end) }];
  });
  return bands.length === 0 ? [] : [{ of: "disks", name: LANE_MESSAGES[lang].disks, bands, main: false }];
}

function merged(lanes: readonly TimelineLane[], { lang }: Language): TimelineLane[] {
  const messages = TIMELINE_MESSAGES[lang];
  const all = lanes.flatMap(({ main, name, bands }) => (main ? bands.map((band) => ({ ...band, label: name })) : []));
  const lane = (name: string, kinds: readonly LaneBand["kind"][]): TimelineLane => ({
    of: "key",
    name,
    bands: all.filter(({ kind }) => kinds.includes(kind)),
    main: true,
  });
  const shared = [lane(messages.timelineHolders, ["holder", "listed"]), lane(messages.timelineStale, ["stale-holder"])];
  return [...shared, ...lanes.filter(({ main }) => !main)];
}

/** The faults that no process's lane shows, such as a cut link. Empty if there are none. */
function networkLanes(run: Mirror, end: Micros, { find, lang }: Language): TimelineLane[] {
  const account = accountFor(run);
  // The servers' shared lane has no room to name their faults, and the editor has no headline that would.
  const unnamed = run.lab?.lab.startsWith("own-") ? account.servers : [];
  const notes = account.events.filter(
    (event) => isFault(event) && (!ON_LANES.test(event.what) || unnamed.some((id) => id === event.process)),
  );
  const bands = notes.map(({ what, at, means, process, figures }, i): LaneBand => {
    const ids = process === null ? [figures["from"], figures["to"]].filter(Boolean) : [process];
    const subject = ids.map((id) => nameIn(account, String(id), "short")).join(" → ") || (figures["site"] ?? "");
    const label = `${subject} ${find(`fault.${what}`) ?? what}`.trim();
    return {
      ...markAt(means === "harm" ? "failure" : "signal", at, label),
      to: Math.max(at + 1, notes[i + 1]?.at ?? end),
    };
  });
  return bands.length === 0 ? [] : [{ of: "network", name: LANE_MESSAGES[lang].network, bands, main: false }];
}
