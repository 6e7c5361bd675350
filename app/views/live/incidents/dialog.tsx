/** The list from which a user starts an incident. */
import { INCIDENT_IDS } from "../../../../engine/api/staged-incidents.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useView } from "../../../playback/live/use.ts";
import controls from "../../../shared/ui/controls.module.css";
import { Dialog } from "../../../shared/ui/dialog.tsx";
import { CLUSTER_MESSAGES } from "../cluster/messages.ts";
import css from "./incidents.module.css";
import { INCIDENT_MESSAGES } from "./messages.ts";
import { useStaging } from "./use-staging.ts";

export default function IncidentsDialog({ onClose }: { readonly onClose: () => void }) {
  const { heading, incidents, newRun, withHolder, staging } = useMessages(INCIDENT_MESSAGES);
  const { close } = useMessages(CLUSTER_MESSAGES);
  const hasLock = useView(({ lab }) => lab?.goal === "lock");
  const { isStaging, stage, cancel } = useStaging(onClose);
  return (
    <Dialog wide title={heading} close={close} onClose={cancel}>
      <div className={css["list"]} aria-busy={isStaging}>
        {INCIDENT_IDS.map((id) => (
          <button key={id} type="button" onClick={() => stage(id)}>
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
