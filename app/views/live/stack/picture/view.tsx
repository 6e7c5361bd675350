/** A live run on etcd: the headline, the picture, the code, and the bar. */
import type { LabView } from "../../../../../engine/index.ts";
import { useLanguage } from "../../../../i18n/use-text.ts";
import { useRunState, useView } from "../../../../playback/live/use.ts";
import { isStepping } from "../../../../playback/store/selectors.ts";
import { Button } from "../../../../shared/ui/button.tsx";
import { Icon } from "../../../../shared/ui/icon.tsx";
import { firstPanel } from "../../../boundary/lazy-panel.tsx";
import { lockHeadline } from "../../../stage/headline/lock-headline.ts";
import { layoutOf, type Room } from "../../../stage/stack/picture/layout.ts";
import { sceneOf } from "../../../stage/stack/picture/scene.ts";
import { countsOf, type SceneOptions } from "../../../stage/stack/picture/scene-content.ts";
import { rem } from "../../../stage/stack/picture/style.ts";
import { useRuler } from "../../../stage/stack/picture/use-ruler.ts";
import { useRoom } from "../../../stage/stack/use-room.ts";
import { CONTROL_MESSAGES } from "../messages.ts";
import { Code, showCode, useShowsCode } from "./code-choice.tsx";
import { type LayerProps, useLayers } from "../use-layers.ts";
import { useLockName } from "./heads.tsx";
import type { Typing } from "./terminals/offers.ts";
import { Bar, type BarParts } from "./bar.tsx";
import { Column, type ColumnProps, inPixels, MovingPicture } from "./column.tsx";
import type { Aside } from "./headline.tsx";
import { CODE_BESIDE_FROM, CODE_WIDTH, measuresFor } from "./measures.ts";
import { LIVE_MESSAGES } from "./messages.ts";
import { footerHeight } from "./step-footer.tsx";
import { useCause } from "./use-cause.ts";
import { useControls } from "./use-controls.tsx";
import { useIncident } from "./use-incident.ts";
import css from "./view.module.css";

const TerminalStack = firstPanel(() => import("./terminals/stack.tsx"));

interface Props extends BarParts {
  /** Stands at the headline's right. */
  readonly aside?: Aside | null;
  readonly typing: Typing;
}

export default function PictureView({ aside = null, typing, ...parts }: Props) {
  const [measure, all] = useRoom();
  const room = inPixels(all);
  const measures = measuresFor(room);
  const steps = useRunState(isStepping);
  const isBeside = room.width >= CODE_BESIDE_FROM;
  const hasCode = useView(({ lab }) => lab !== null);
  const showsCode = useShowsCode(steps && isBeside) && hasCode;
  const width = room.width - 2 * measures.margin - (showsCode && isBeside ? CODE_WIDTH + 22 : 0);
  return (
    <div ref={measure} className={css["view"]} style={{ "--margin": rem(measures.margin) }} data-kind={measures.kind}>
      {room.width > 0 && (
        <>
          <div className={css["body"]} data-code={showsCode ? (isBeside ? "beside" : "under") : undefined}>
            <Layers {...{ measures, width, aside, typing }} canAct={parts.canAct ?? true} />
            {showsCode && <CodePanel />}
          </div>
          <Bar {...parts} measures={measures} width={room.width} />
        </>
      )}
    </div>
  );
}

function Layers({ typing, ...props }: Omit<ColumnProps, "layers"> & { readonly typing: Typing }) {
  const layers = useLayers();
  if (layers === null) return null;
  const { lab } = layers.view;
  return lab === null ? (
    <TerminalStack {...{ ...props, layers, typing }} />
  ) : (
    <LockStack {...{ ...props, layers, lab }} />
  );
}

function LockStack({ lab, ...props }: ColumnProps & { readonly lab: LabView }) {
  const { layers } = props;
  const language = useLanguage();
  const incident = useIncident();
  const inRaft = useCause(layers);
  // Raft has no part in a stale write.
  const cause = incident === null ? inRaft : { chain: null, hops: [], hasIncident: true };
  const headline = lockHeadline(layers.view, language, { chain: cause.chain, incident: incident?.write ?? null });
  return (
    <Column {...props} chain={cause.chain} headline={headline} incident={incident}>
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
  const counts = countsOf(view, lab, cause.chain);
  const plain = layoutOf(room, counts);
  const footer = steps ? footerHeight(ruler, model.cards, plain.cards[0]?.width ?? 0, language.lang) : 0;
  const layout = steps ? layoutOf(room, { ...counts, footer }) : plain;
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

function CodePanel() {
  const { lang } = useLanguage();
  const { codeAbout, closeCode } = LIVE_MESSAGES[lang];
  return (
    <div className={css["code"]}>
      <header>
        <b>{CONTROL_MESSAGES[lang].code}</b> <span>{codeAbout}</span>
        <Button look="quiet" square aria-label={closeCode} onClick={() => showCode(false)}>
          <Icon name="close" />
        </Button>
      </header>
      <Code />
    </div>
  );
}
