/** A live run of a lock on etcd: the headline, the picture, the code, and the bar. */
import { useEffect } from "react";
import type { LabView } from "../../../../engine/index.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { focusOn } from "../../../playback/live/stack.ts";
import { usePlayer, useRunState } from "../../../playback/live/use.ts";
import { isStepping } from "../../../playback/store/selectors.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { Icon } from "../../../shared/ui/icon.tsx";
import { lazyPanel } from "../../boundary/lazy-panel.tsx";
import { layoutOf, type Room } from "../../stage/stack/picture/layout.ts";
import { MotionContext } from "../../stage/stack/picture/motion.ts";
import { Picture } from "../../stage/stack/picture/picture.tsx";
import { countsOf, sceneOf, type SceneOptions } from "../../stage/stack/picture/scene.ts";
import { flag, rem } from "../../stage/stack/picture/style.ts";
import { useRoom } from "../../stage/stack/use-room.ts";
import { CONTROL_MESSAGES } from "../messages.ts";
import { Code, showCode, useShowsCode } from "./code-choice.tsx";
import { type LayerProps, useLayers } from "../use-layers.ts";
import { Bar, type BarParts } from "./bar.tsx";
import { type Aside, PictureHeadline } from "./headline.tsx";
import { CLEARANCE, CODE_BESIDE_FROM, CODE_WIDTH, type Measures, measuresFor } from "./measures.ts";
import { LIVE_MESSAGES } from "./messages.ts";
import { footerHeight } from "./step-footer.tsx";
import { useCause } from "./use-cause.ts";
import { useControls } from "./use-controls.tsx";
import { useIncident } from "./use-incident.ts";
import { useMotion } from "./use-motion.ts";
import css from "./view.module.css";

const Overlay = lazyPanel(() => import("./overlay.tsx"));

interface Props extends BarParts {
  /** Stands at the headline's right. */
  readonly aside?: Aside | null;
}

const inPixels = ({ width, height }: Room): Room => ({ width: width * 16, height: height * 16 });

export default function PictureView({ aside = null, ...parts }: Props) {
  const [measure, all] = useRoom();
  const room = inPixels(all);
  const measures = measuresFor(room);
  const steps = useRunState(isStepping);
  const isBeside = room.width >= CODE_BESIDE_FROM;
  const showsCode = useShowsCode(steps && isBeside);
  const width = room.width - 2 * measures.margin - (showsCode && isBeside ? CODE_WIDTH + 22 : 0);
  return (
    <div ref={measure} className={css["view"]} style={{ "--margin": rem(measures.margin) }} data-kind={measures.kind}>
      {room.width > 0 && (
        <>
          <div className={css["body"]} data-code={showsCode ? (isBeside ? "beside" : "under") : undefined}>
            <Layers {...{ measures, width, aside }} canAct={parts.canAct ?? true} />
            {showsCode && <CodePanel />}
          </div>
          <Bar {...parts} measures={measures} width={room.width} />
        </>
      )}
    </div>
  );
}

interface LayersProps {
  readonly measures: Measures;
  readonly width: number;
  readonly aside: Aside | null;
  readonly canAct: boolean;
}

function Layers(props: LayersProps) {
  const layers = useLayers();
  const lab = layers?.view.lab;
  return layers && lab && <Stack {...props} layers={layers} lab={lab} />;
}

function Stack({ layers, lab, ...props }: LayersProps & { readonly layers: LayerProps; readonly lab: LabView }) {
  const incident = useIncident();
  const inRaft = useCause(layers);
  // Raft has no part in a stale write.
  const cause = incident === null ? inRaft : { chain: null, hops: [], isRaftCovered: true };
  const [measure, room] = useRoom();
  useEscape(layers.model.followed !== null);
  return (
    <div className={css["column"]}>
      <PictureHeadline {...props} layers={layers} chain={cause.chain} incident={incident} />
      <div className={css["room"]} inert={!props.canAct}>
        <div ref={measure} className={css["extent"]} />
        {room.width > 0 && <LivePicture {...{ layers, lab, cause }} room={inPixels(room)} />}
      </div>
    </div>
  );
}

interface PictureProps {
  readonly layers: LayerProps;
  readonly lab: LabView;
  readonly cause: Pick<SceneOptions, "chain" | "hops" | "isRaftCovered">;
  readonly room: Room;
}

function LivePicture({ layers, lab, cause, room }: PictureProps) {
  const language = useLanguage();
  const { view, model } = layers;
  const steps = useRunState(isStepping);
  const space = { width: room.width, height: room.height - CLEARANCE };
  const counts = countsOf(view, lab);
  const plain = layoutOf(space, counts);
  const footer = steps ? footerHeight(model.cards, plain.cards[0]?.width ?? 0, language.lang) : 0;
  const layout = steps ? layoutOf(space, { ...counts, footer }) : plain;
  const { controls, first, pointed, popupIn } = useControls(layers, lab, layout.log.columns);
  const scene = sceneOf({ view, model, layout, language }, lab, { ...cause, first, pointed });
  return (
    <div className={css["scroller"]} data-scrolls={flag(layout.height > room.height)}>
      <MotionContext value={useMotion()}>
        <Picture scene={scene} controls={controls}>
          <Overlay scene={scene} controls={controls} />
        </Picture>
      </MotionContext>
      {popupIn(scene)}
    </div>
  );
}

/** `Escape` ends following, unless it closes a menu or a dialog. */
function useEscape(isFollowing: boolean): void {
  const player = usePlayer();
  useEffect(() => {
    const stop = ({ key, target }: KeyboardEvent): void => {
      const isTaken =
        target instanceof Element && target.closest("dialog, [role=dialog], [role=menu], [data-more], aside");
      if (key === "Escape" && !isTaken) focusOn(player, { followed: undefined });
    };
    if (isFollowing) addEventListener("keydown", stop, true);
    return () => removeEventListener("keydown", stop, true);
  }, [isFollowing, player]);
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
