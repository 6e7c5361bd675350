import { create } from "zustand";
import type { ResourceWrite } from "../../../../../engine/index.ts";
import { useLang } from "../../../../i18n/store.ts";
import { useView } from "../../../../playback/live/use.ts";
import { lastAction } from "../../../../shared/view/last-action.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { type Incident, incidentOf, isFresh } from "../../../picture/scene/incident.ts";
import { protectedResource } from "../../../picture/scene/resource.ts";

interface Choice {
  /** Another branch may have another write at the same event. */
  readonly write: ResourceWrite;
  readonly isOpen: boolean;
  /** The event of the last fault before the choice. A new fault ends it. */
  readonly fault: number | undefined;
}

/** The card that the user has opened or closed. */
const useChoice = create<Choice | null>(() => null);

export const chooseCard = (write: ResourceWrite, isOpen: boolean, view: Mirror): void =>
  useChoice.setState({ write, isOpen, fault: lastAction(view)?.event }, true);

/** The stale or refused write whose card is open. */
export function useIncident(): Incident | null {
  const lang = useLang();
  const resource = useView(protectedResource);
  const choice = useChoice();
  const incident = resource && incidentOf(resource, lang);
  const isNew = useView((view) => isFresh(incident, view));
  const isChosen =
    choice !== null && choice.write.at === incident?.write.at && choice.write.fate === incident.write.fate;
  const hasNewFault = useView((view) => (lastAction(view)?.event ?? 0) > (choice?.fault ?? 0));
  return (isChosen ? choice.isOpen && !hasNewFault : isNew) ? incident : null;
}
