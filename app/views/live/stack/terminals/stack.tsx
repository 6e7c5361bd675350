/** The live picture of a run without lock clients: terminals to type into, and the store as a list. */
import { present, terminalsOf } from "../../../../../engine/index.ts";
import { useLanguage } from "../../../../i18n/use-text.ts";
import { useRunState } from "../../../../playback/live/use.ts";
import { useExternalNews } from "../../external/news.ts";
import { wordedLines } from "../../panels/etcd/shell-messages.ts";
import type { Headline } from "../../../picture/headline/rule.ts";
import { storeHeadline } from "../../../picture/headline/store-headline.ts";
import { incidentOf } from "../../../picture/headline/trouble.ts";
import { pathData } from "../../../picture/marks/geometry.ts";
import type { Room } from "../../../picture/scene/layout.ts";
import { applyOf, boxAt, laneAt } from "../../../picture/scene/routes.ts";
import type { Scene } from "../../../picture/scene.ts";
import type { SceneOptions } from "../../../picture/scene-content.ts";
import { Sheet } from "../../../picture/paint/sheet.tsx";
import { useRuler } from "../../../picture/paint/use-ruler.ts";
import { isAboutMembers, terminalLayout, terminalSceneOf } from "../../../picture/layouts/terminals/scene.ts";
import { Terminals } from "../../../picture/layouts/terminals/terminals.tsx";
import { type EtcdLayers, LIVE_ETCD } from "../etcd/system.ts";
import { Column, MovingPicture } from "../frame/column.tsx";
import type { FrameProps } from "../frame/headline-row.tsx";
import { useCause } from "../frame/use-cause.ts";
import { useControls } from "../frame/use-controls.tsx";
import { useSites } from "../sites/context.ts";
import { useLayers } from "../use-layers.ts";
import { TYPING_MESSAGES } from "./messages.ts";
import { isUntouched, type Typing } from "./offers.ts";
import { LiveStore } from "./store.tsx";
import css from "./terminals.module.css";
import { useHeldUnderPointer } from "./use-held.ts";
import { useTerminalControls } from "./use-terminals.tsx";

export default function TerminalStack({ typing, ...props }: FrameProps & { readonly typing: Typing }) {
  const shared = useLayers(LIVE_ETCD);
  const { view } = shared;
  const etcd = present(view.etcd, "a run on etcd");
  const layers = { ...shared, etcd };
  const language = useLanguage();
  const cause = useCause(layers);
  const external = useExternalNews(view);
  const isNew = useRunState(isUntouched);
  const isGateway = etcd.programs !== undefined;
  const isUnused = etcd.console !== null && terminalsOf(etcd).every(({ lines }) => lines.length === 0);
  const isLow = useHeldUnderPointer(!isGateway && isAboutMembers(view));
  const hasHints = typing === "invited" && isUnused && !isGateway && !isLow;
  const isInviting = useHeldUnderPointer(isNew) && hasHints;
  const usual = storeHeadline(view, language, cause);
  const headline = (): Headline => {
    const { invitation, about } = TYPING_MESSAGES[language.lang];
    const { title, warning, tone } = external;
    if (isGateway) return { title, detail: warning || usual.title, ...(tone === "danger" && { topic: "alarm" }) };
    const isIdle = hasHints && isNew && cause.chain === null && view.status.leader !== null;
    return isIdle && incidentOf(view) === null ? { title: invitation, detail: about } : usual;
  };
  return (
    <Column {...props} layers={layers} chain={cause.chain} incident={null} headline={headline()}>
      {(room) => <TerminalPicture {...{ layers, cause, room, typing, hasHints, isInviting, isLow }} />}
    </Column>
  );
}

interface PictureProps {
  readonly layers: EtcdLayers;
  readonly cause: Pick<SceneOptions, "chain" | "hops">;
  readonly room: Room;
  readonly typing: Typing;
  /** The first terminal offers commands. */
  readonly hasHints: boolean;
  /** The picture also offers a second terminal, and shows where the first key will land. */
  readonly isInviting: boolean;
  /** The panels give way to the members. */
  readonly isLow: boolean;
}

function TerminalPicture({ layers, cause, room, typing, hasHints, isInviting, isLow }: PictureProps) {
  const language = useLanguage();
  const ruler = useRuler();
  const { view, etcd, model } = layers;
  const typed = useTerminalControls(layers, typing, hasHints);
  const latest = terminalsOf(etcd).find(({ id }) => id === typed.options.recent[0]);
  const { layOut } = useSites();
  const layout = terminalLayout(room, view, latest, {
    hasFreeColumn: isInviting,
    isLow,
    hasPrompt: typing !== "none",
    layOut,
  });
  const { controls, first, pointed, popupIn } = useControls(layers, layout.log.columns);
  const expectsEntry = isInviting && cause.chain === null && view.status.leader !== null && layout.log.columns > 1;
  const wantsVacancy = isInviting || etcd.programs !== undefined;
  const options = { ...cause, ...typed.options, wantsVacancy, first, pointed, expectsEntry, hasControls: true };
  const scene = terminalSceneOf({ view, model, layout, language, ruler }, etcd, options);
  return (
    <MovingPicture
      {...{ scene, controls, room }}
      clients={
        <Terminals scene={scene} controls={typed.controls} worded={(lines) => wordedLines(lines, language.lang)} />
      }
      store={
        <LiveStore {...{ scene, controls, layers }} hasHint={isInviting} hasVacancy={scene.console.vacancy !== null} />
      }
      popups={
        <>
          {popupIn(scene)}
          {typed.popup}
        </>
      }
    >
      {expectsEntry && !scene.isRaftCovered && <Landing scene={scene} />}
    </MovingPicture>
  );
}

/** Dotted cells, and a dotted way to the store, show where the first command will land. */
function Landing({ scene: { layout, logs } }: { readonly scene: Scene }) {
  const column = Math.max(...logs.map(({ filled }) => filled));
  if (column >= layout.log.columns) return null;
  const lane = layout.isSide ? 0 : logs.length - 1;
  return (
    <div className={css["landing"]}>
      <Sheet room={layout}>
        {logs.map(({ id }, i) => (
          <rect key={id} {...boxAt(laneAt(layout, i).cells, column)} rx={10} />
        ))}
        <path d={pathData(applyOf(layout, lane, column, 0).slice(1))} />
      </Sheet>
    </div>
  );
}
