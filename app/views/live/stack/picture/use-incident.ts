import { create } from "zustand";
import type { ResourceWrite } from "../../../../../engine/index.ts";
import { useLang } from "../../../../i18n/store.ts";
import { useView } from "../../../../playback/live/use.ts";
import { type Incident, incidentOf, isFresh } from "../../../stage/stack/picture/incident.ts";
import { protectedResource } from "../../../stage/stack/picture/resource.ts";

/** The write whose card the user has opened or closed. Another branch may have another write at the same event. */
const useChoice = create<{ readonly write: ResourceWrite; readonly isOpen: boolean } | null>(() => null);

export const chooseCard = (write: ResourceWrite, isOpen: boolean): void => useChoice.setState({ write, isOpen }, true);

/** The stale or refused write whose card is open. */
export function useIncident(): Incident | null {
  const lang = useLang();
  const resource = useView(protectedResource);
  const choice = useChoice();
  const incident = resource && incidentOf(resource, lang);
  const isNew = useView((view) => isFresh(incident, view));
  const isChosen =
    choice !== null && choice.write.at === incident?.write.at && choice.write.fate === incident.write.fate;
  return (isChosen ? choice.isOpen : isNew) ? incident : null;
}
