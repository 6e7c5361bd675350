/** The list from which a user starts an incident. */
import { useState } from "react";
import { INCIDENT_IDS, type IncidentId } from "../../../../engine/api/staged-incidents.ts";
import { useMessages } from "../../../i18n/store.ts";
import { startIncident } from "../../../playback/live/incidents.ts";
import { usePlayer, useView } from "../../../playback/live/use.ts";
import controls from "../../../shared/ui/controls.module.css";
import { Dialog } from "../../../shared/ui/dialog.tsx";
import { CLUSTER_MESSAGES } from "../cluster/messages.ts";
import css from "./incidents.module.css";
import { INCIDENT_MESSAGES } from "./messages.ts";

export default function IncidentsDialog({ onClose }: { readonly onClose: () => void }) {
  const { heading, incidents, newRun, withHolder, staging } = useMessages(INCIDENT_MESSAGES);
  const { close } = useMessages(CLUSTER_MESSAGES);
  const player = usePlayer();
  const hasLock = useView(({ lab }) => lab?.goal === "lock");
  const [isStaging, setStaging] = useState(false);
  const [closing] = useState(() => new AbortController());
  const cancel = (): void => {
    closing.abort();
    onClose();
  };
  const start = (id: IncidentId): void => {
    if (isStaging) return;
    setStaging(true);
    startIncident(player, id, closing.signal)
      .catch((error: unknown) => player.reportError(error))
      .finally(() => closing.signal.aborted || onClose());
  };
  return (
    <Dialog wide title={heading} close={close} onClose={cancel}>
      <div className={css["list"]} aria-busy={isStaging}>
        {INCIDENT_IDS.map((id) => (
          <button key={id} type="button" onClick={() => start(id)}>
            <strong>{incidents[id].name}</strong> <span>{incidents[id].fault}</span>
          </button>
        ))}
      </div>
      <p role="status" className={controls["what"]}>
        {isStaging ? staging : `${newRun} ${hasLock ? withHolder : ""}`}
      </p>
    </Dialog>
  );
}
