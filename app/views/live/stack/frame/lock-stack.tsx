/** The headline and the picture of a live run with lock clients. */
import { type LabView, present } from "../../../../../engine/index.ts";
import { useLanguage } from "../../../../i18n/use-text.ts";
import { useRunState } from "../../../../playback/live/use.ts";
import { isStepping } from "../../../../playback/store/selectors.ts";
import type { Room } from "../../../picture/scene/layout.ts";
import { countsOf, type SceneOptions } from "../../../picture/scene-content.ts";
import { sceneOf } from "../../../picture/scene.ts";
import { useRuler } from "../../../picture/paint/use-ruler.ts";
import type { LiveSystem } from "../live-system.ts";
import { useSites } from "../sites/context.ts";
import { type LayerProps, useLayers } from "../use-layers.ts";
import { Column, MovingPicture } from "./column.tsx";
import type { FrameProps } from "./headline-row.tsx";
import { useLockName } from "./heads.tsx";
import { footerHeight } from "./step-footer.tsx";
import { useCause } from "./use-cause.ts";
import { useControls } from "./use-controls.tsx";
import { useIncident } from "./use-incident.ts";

export function LockStack({ system, ...props }: FrameProps & { readonly system: LiveSystem }) {
  const layers = useLayers(system);
  const lab = present(layers.view.lab, "lock clients");
  const language = useLanguage();
  const incident = useIncident();
  const inServers = useCause(layers);
  // The servers have no part in a stale write.
  const cause = incident === null ? inServers : { chain: null, hops: [], hasIncident: true };
  const headline = (layers.details?.headline ?? system.headline)(layers.view, language, {
    chain: cause.chain,
    incident: incident?.write ?? null,
  });
  return (
    <Column {...props} layers={layers} chain={cause.chain} headline={headline} incident={incident}>
      {(room) => <LockPicture {...{ layers, lab, cause, room }} />}
    </Column>
  );
}

interface PictureProps {
  readonly layers: LayerProps;
  readonly lab: LabView;
  readonly cause: Pick<SceneOptions, "chain" | "hops" | "hasIncident">;
  readonly room: Room;
}

function LockPicture({ layers, lab, cause, room }: PictureProps) {
  const language = useLanguage();
  const ruler = useRuler();
  const { view, model } = layers;
  const steps = useRunState(isStepping);
  const lockName = useLockName();
  const counts = countsOf(view, lab, model, cause.chain);
  const { layOut } = useSites();
  const plain = layOut(room, counts);
  const footer = steps ? footerHeight(ruler, model.cards, plain.cards[0]?.width ?? 0, language.lang) : 0;
  const layout = steps ? layOut(room, { ...counts, footer }) : plain;
  const { controls, first, pointed, popupIn } = useControls(layers, layout.log.columns);
  const scene = sceneOf({ view, model, layout, language, ruler }, lab, {
    ...cause,
    first,
    pointed,
    lockName,
    hasControls: true,
  });
  return <MovingPicture {...{ scene, controls, room }} popups={popupIn(scene)} />;
}
