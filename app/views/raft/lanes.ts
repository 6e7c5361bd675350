import { FRAME_MESSAGES } from "../sandbox/messages.ts";
import type { StoryBand } from "../story/timeline/lane.ts";
import { faultBands, type LaneSource, networkLanes } from "../timeline/live-lanes.ts";

/** One lane per member, with its terms as leader and its faults. */
export const raftLanes: LaneSource = (run, end, language) => [
  ...run.memberIds.map((id) => {
    const leading = run.leaderships
      .filter(({ leader }) => leader === id)
      .map(
        ({ from, to, term }): StoryBand => ({
          kind: "leads",
          from,
          to: to ?? end,
          label: FRAME_MESSAGES[language.lang].leads(term),
        }),
      );
    return { name: id, bands: [...leading, ...faultBands(run, id, end, language)], main: true };
  }),
  ...networkLanes(run, end, language),
];
