/** The lanes of a live run's external clients. */
import { claimLanes } from "../stage/timeline/claim-lanes.ts";
import { ENDING_LABELS } from "../stage/timeline/ending-labels.ts";
import { faultBands, type LaneSource } from "../timeline/live-lanes.ts";

export const lockLanes: LaneSource = (run, end, language) =>
  claimLanes([...(run.etcd?.claims?.values() ?? [])], end, ENDING_LABELS[language.lang], (own) =>
    [...new Set(own.map(({ client }) => client))].flatMap((id) => faultBands(run, id, end, language)),
  );
