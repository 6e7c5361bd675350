import type { Micros, ProcessId, WriteView } from "../../../engine/index.ts";
import type { Lang } from "../../i18n/lang.ts";
import type { Mirror } from "../../playback/store/mirror.ts";
import { FRAME_MESSAGES } from "../sandbox/messages.ts";
import type { TimelineBand, TimelineLane } from "../stage/timeline/lane.ts";
import { faultBands, type LaneSource, networkLanes } from "../timeline/live-lanes.ts";
import { RAFT_MESSAGES } from "./messages.ts";

/** A lane for the client's writes, and one per member with its candidacies, votes, terms as leader and faults. */
export const raftLanes: LaneSource = (run, end, language) => [
  ...writeLanes(run, end, language.lang),
  ...run.memberIds.map((id) => ({
    name: id,
    bands: [...electionBands(run, id, end, language.lang), ...faultBands(run, id, end, language)],
    main: true,
  })),
  ...networkLanes(run, end, language),
];

function electionBands({ leaderships, candidacies }: Mirror, id: ProcessId, end: Micros, lang: Lang): TimelineBand[] {
  const elections = candidacies.flatMap(({ candidate, from, to, pre, votes }): TimelineBand[] => {
    if (candidate === id) return [{ kind: "asks", from, to: to ?? end, label: RAFT_MESSAGES[lang].candidate(pre) }];
    const vote = votes[id];
    if (vote === undefined || vote.answer === "ignored") return [];
    return [{ kind: vote.answer, from: vote.at, to: vote.at + 1, label: "" }];
  });
  const terms = leaderships
    .filter(({ leader }) => leader === id)
    .map(
      ({ from, to, term }): TimelineBand => ({
        kind: "leads",
        from,
        to: to ?? end,
        label: FRAME_MESSAGES[lang].leads(term),
      }),
    );
  return [...elections, ...terms];
}

const WRITE_KINDS: Readonly<Record<WriteView["outcome"], TimelineBand["kind"]>> = {
  done: "committed",
  pending: "pending",
  unknown: "pending",
  refused: "refused",
};

/** A write's band extends to the next write, to make room for its label. */
function writeLanes({ clients }: Mirror, end: Micros, lang: Lang): TimelineLane[] {
  const writes = [...clients.values()].flatMap((client) => client.writes).toSorted((a, b) => a.askedAt - b.askedAt);
  const bands = writes.map(({ outcome, askedAt, value }, i) => ({
    kind: WRITE_KINDS[outcome],
    from: askedAt,
    to: Math.max(askedAt + 1, writes[i + 1]?.askedAt ?? end),
    label: value,
  }));
  return bands.length === 0 ? [] : [{ name: RAFT_MESSAGES[lang].writes, bands, main: false }];
}
