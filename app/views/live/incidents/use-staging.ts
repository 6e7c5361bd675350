/** Starts an incident from a dialog, which stays open until the incident plays. Closing the dialog cancels it. */
import { useState } from "react";
import type { RunConfig } from "../../../../engine/index.ts";
import type { IncidentId } from "../../../../engine/api/staged-incidents.ts";
import { startIncident } from "../../../playback/live/incidents.ts";
import { usePlayer } from "../../../playback/live/use.ts";

interface Staging {
  readonly isStaging: boolean;
  readonly stage: (id: IncidentId, cluster?: RunConfig) => void;
  readonly cancel: () => void;
}

export function useStaging(onClose: () => void): Staging {
  const player = usePlayer();
  const [isStaging, setStaging] = useState(false);
  const [closing] = useState(() => new AbortController());
  return {
    isStaging,
    stage(id, cluster) {
      if (isStaging) return;
      setStaging(true);
      startIncident(player, id, closing.signal, cluster)
        .catch((error: unknown) => player.reportError(error))
        .finally(() => closing.signal.aborted || onClose());
    },
    cancel() {
      closing.abort();
      onClose();
    },
  };
}
