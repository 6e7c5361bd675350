/** The live picture of the Raft page. */
import { use } from "react";
import { useLanguage } from "../../../../i18n/use-text.ts";
import { HasDrawers, ShowPanel } from "../../../../shared/ui/show-panel.ts";
import { confOf } from "../../../../shared/view/facts.ts";
import { lazyPanel } from "../../../boundary/lazy-panel.tsx";
import { registerHeadline } from "../../../stage/headline/register-headline.ts";
import type { Room } from "../../../stage/stack/picture/layout.ts";
import type { SceneOptions } from "../../../stage/stack/picture/scene-content.ts";
import { boxStyle } from "../../../stage/stack/picture/style.ts";
import { useRuler } from "../../../stage/stack/picture/use-ruler.ts";
import { Callers } from "../../../stage/stack/register/callers.tsx";
import { registerLayout } from "../../../stage/stack/register/layout.ts";
import { registerCounts, type RegisterScene, registerSceneOf } from "../../../stage/stack/register/scene.ts";
import { registerStack } from "../../../stage/stack/register/stack.ts";
import { InvariantStatus } from "../../panels/invariant-status.tsx";
import { describeEntry } from "../../raft/log-entries.ts";
import { TallyCard } from "../../raft/tally-card.tsx";
import type { LiveSystem } from "../live-system.ts";
import { Column, MovingPicture, type StackProps } from "../picture/column.tsx";
import { useCause } from "../picture/use-cause.ts";
import { useControls } from "../picture/use-controls.tsx";
import { type LayerProps, useLayers } from "../use-layers.ts";
import css from "./register.module.css";

const Unstarted = lazyPanel(() => import("../../cluster/recovery/unstarted.tsx"));

const LIVE_REGISTER: LiveSystem = {
  stack: registerStack,
  headline: registerHeadline,
  loadDetails: () => import("./details.ts"),
  describeCell: (view, { id, index }, _cellId, language) => describeEntry(language, view, id, index),
  Popups: lazyPanel(() => import("./popups.tsx")),
};

export default function RegisterStack(props: StackProps) {
  const layers = useLayers(LIVE_REGISTER);
  const cause = useCause(layers);
  const headline = registerHeadline(layers.view, useLanguage(), { chain: cause.chain });
  return (
    <Column {...props} layers={layers} chain={cause.chain} headline={headline} incident={null}>
      {(room) => <RegisterPicture {...{ layers, cause, room }} />}
    </Column>
  );
}

interface Props {
  readonly layers: LayerProps;
  readonly cause: Pick<SceneOptions, "chain" | "hops">;
  readonly room: Room;
}

function RegisterPicture({ layers, cause, room }: Props) {
  const language = useLanguage();
  const ruler = useRuler();
  const { view, model } = layers;
  const layout = registerLayout(room, { ...registerCounts(view, ruler), isLive: true });
  const { controls, first, pointed, popupIn } = useControls(layers, layout.log.columns);
  const scene = registerSceneOf(
    { view, model, layout, language, ruler },
    { ...cause, first, pointed, hasControls: true },
  );
  return (
    <MovingPicture
      {...{ scene, controls, room }}
      clients={<Callers scene={scene} />}
      store={<Checks scene={scene} />}
      popups={popupIn(scene)}
    />
  );
}

/** The latest election's votes, and whether the invariants hold. */
function Checks({ scene: { view, layout } }: { readonly scene: RegisterScene }) {
  const showPanel = use(ShowPanel);
  const hasDrawers = use(HasDrawers);
  const { votes, rowsHead, isPhone } = layout;
  const { voters, learners } = confOf(view);
  const isAnyAbsent = [...voters, ...learners].some((id) => !view.members.has(id));
  return (
    <>
      <div className={css["votes"]} style={boxStyle(votes)}>
        {isAnyAbsent && <Unstarted />}
        <TallyCard isCompact candidacies={view.candidacies} view={view} members={[...view.members.values()]} />
      </div>
      <div
        className={css["invariants"]}
        style={boxStyle(isPhone ? { ...rowsHead, y: votes.y - rowsHead.height - 4 } : rowsHead)}
      >
        {hasDrawers ? (
          <button type="button" onClick={() => showPanel("rules")}>
            <InvariantStatus />
          </button>
        ) : (
          <InvariantStatus />
        )}
      </div>
    </>
  );
}
