/** The live picture of the Raft page. */
import { use } from "react";
import { useLanguage } from "../../../../i18n/use-text.ts";
import { useRunState } from "../../../../playback/live/use.ts";
import { awaitsFirstTimeout } from "../../../../playback/store/selectors.ts";
import { HasDrawers, ShowPanel } from "../../../../shared/ui/show-panel.ts";
import { confOf } from "../../../../shared/view/facts.ts";
import { lazyPanel } from "../../../boundary/lazy-panel.tsx";
import { registerHeadline } from "../../../picture/headline/register-headline.ts";
import { RAFT_MESSAGES } from "../../../stage/raft/messages.ts";
import type { Room } from "../../../picture/scene/layout.ts";
import type { SceneOptions } from "../../../picture/scene-content.ts";
import { boxStyle } from "../../../picture/paint/style.ts";
import { useRuler } from "../../../picture/paint/use-ruler.ts";
import { Callers } from "../../../picture/layouts/ring/callers.tsx";
import { registerLayout } from "../../../picture/layouts/ring/layout.ts";
import { registerCounts, type RegisterScene, registerSceneOf } from "../../../picture/layouts/ring/scene.ts";
import { registerStack } from "../../../picture/systems/register/stack.ts";
import { InvariantStatus } from "../../panels/invariant-status.tsx";
import { describeEntry } from "../../raft/log-entries.ts";
import { PaperRulesOffer, RulesSwitch } from "../../raft/rules-switch.tsx";
import { electionsIn } from "../../../stage/raft/tally-causes.ts";
import { TallyCard } from "../../raft/tally-card.tsx";
import type { LiveSystem } from "../live-system.ts";
import { Column, MovingPicture } from "../frame/column.tsx";
import type { FrameProps } from "../frame/headline-row.tsx";
import { useCause } from "../frame/use-cause.ts";
import { useControls } from "../frame/use-controls.tsx";
import { type LayerProps, useLayers } from "../use-layers.ts";
import css from "./register.module.css";

const Unstarted = lazyPanel(() => import("../../cluster/recovery/unstarted.tsx"));
const FirstElection = lazyPanel(() => import("../../logs/first-election.tsx"));

const LIVE_REGISTER: LiveSystem = {
  stack: registerStack,
  headline: registerHeadline,
  loadDetails: () => import("./details.ts"),
  describeCell: (view, { id, index }, _cellId, language) => describeEntry(language, view, id, index),
  Popups: lazyPanel(() => import("./popups.tsx")),
};

export default function RegisterStack(props: FrameProps) {
  const layers = useLayers(LIVE_REGISTER);
  const cause = useCause(layers);
  const language = useLanguage();
  const usual = registerHeadline(layers.view, language, { chain: cause.chain });
  const isChoosing = useRunState(awaitsFirstTimeout);
  const headline = isChoosing ? { ...usual, title: RAFT_MESSAGES[language.lang].chooseFirst } : usual;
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
  const labels = useRunState((state) => state.labels);
  const isExercise = useRunState(({ spec }) => spec.config.initialLogs !== undefined);
  const layout = registerLayout(room, { ...registerCounts(view, ruler, labels), isLive: true, isExercise });
  const { controls, first, pointed, popupIn } = useControls(layers, layout.log.columns);
  const scene = registerSceneOf(
    { view, model, layout, language, ruler },
    { ...cause, first, pointed, hasControls: true },
    labels,
  );
  return (
    <MovingPicture
      {...{ scene, controls, room }}
      clients={<Callers scene={scene} />}
      store={<Checks {...{ scene, isExercise }} />}
      popups={popupIn(scene)}
    />
  );
}

/** The latest election's votes, whether the invariants hold, and which rules run. */
function Checks({
  scene: { view, layout },
  isExercise,
}: {
  readonly scene: RegisterScene;
  readonly isExercise: boolean;
}) {
  const showPanel = use(ShowPanel);
  const hasDrawers = use(HasDrawers);
  const { votes, rules, rowsHead, isPhone } = layout;
  const { voters, learners } = confOf(view);
  const isAnyAbsent = [...voters, ...learners].some((id) => !view.members.has(id));
  const labels = useRunState((state) => state.labels);
  const members = [...view.members.values()];
  const tally = (
    <TallyCard
      isCompact
      elections={electionsIn(view)}
      offer={<PaperRulesOffer />}
      explainsGrants={isExercise && view.settings.broken.length === 0}
      {...{ view, members, labels }}
    />
  );
  const invariants = hasDrawers ? (
    <button type="button" onClick={() => showPanel("rules")}>
      <InvariantStatus />
    </button>
  ) : (
    <InvariantStatus />
  );
  return (
    <>
      <div className={css["votes"]} style={boxStyle(votes)}>
        {isAnyAbsent && <Unstarted />}
        {isExercise ? <FirstElection>{tally}</FirstElection> : tally}
      </div>
      {!isPhone && (
        <div className={css["line"]} style={boxStyle(rowsHead)}>
          {invariants}
        </div>
      )}
      <div className={css["line"]} style={boxStyle(rules)}>
        {isPhone && invariants}
        <div className={css["rules"]}>
          <RulesSwitch room={isPhone ? rules.width / 2 : rules.width} />
        </div>
      </div>
    </>
  );
}
