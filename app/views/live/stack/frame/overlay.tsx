/** What lies over the live picture. The first picture needs none of it, so it loads afterwards. */
import { useLang } from "../../../../i18n/store.ts";
import { Button } from "../../../../shared/ui/button.tsx";
import { Icon } from "../../../../shared/ui/icon.tsx";
import { CLUSTER_MESSAGES } from "../../cluster/messages.ts";
import type { PictureProps } from "../../../picture/paint/controls.ts";
import { Flights } from "../../../picture/paint/flights.tsx";
import type { Incident } from "../../../picture/scene/incident.ts";
import { IncidentCard } from "../../../picture/paint/incident-card.tsx";
import { Tokens } from "../../../picture/paint/tokens.tsx";
import { useGuideButton } from "./guide-button.tsx";
import { chooseCard, useIncident } from "./use-incident.ts";

export default function Overlay(props: PictureProps) {
  const incident = useIncident();
  const { scene } = props;
  if (incident === null)
    return (
      <>
        <Flights {...props} />
        <Tokens scene={scene} />
      </>
    );
  return <LiveIncident scene={scene} incident={incident} />;
}

function LiveIncident({ scene, incident }: PictureProps & { readonly incident: Incident }) {
  const { close } = CLUSTER_MESSAGES[useLang()];
  return (
    <IncidentCard scene={scene} incident={incident} offer={useGuideButton(true)}>
      <Button look="quiet" square aria-label={close} onClick={() => chooseCard(incident.write, false, scene.view)}>
        <Icon name="close" />
      </Button>
    </IncidentCard>
  );
}
