/**
 * A live run's cluster on a ring, with its links and partitions. Messages are on a canvas that is drawn each frame
 * outside React. Drawing a path on the ring partitions members or cuts links.
 */
import { type PointerEvent, useCallback, useMemo, useRef, useState } from "react";
import type { ProcessId } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { usePlayer, useRunId, useRunState, useView } from "../../../playback/live/use.ts";
import { subjectOf } from "../../../playback/store/selectors.ts";
import { hasStarted, memberIds } from "../../../shared/view/facts.ts";
import { sidesOf } from "../../../playback/store/sides.ts";
import { usePalette } from "../../../shared/ui/palette.ts";
import { useSize } from "../../../shared/ui/use-size.ts";
import { lazyPanel } from "../../boundary/lazy-panel.tsx";
import { Canvases, type Rewording } from "./canvases.tsx";
import { diameterOf, layoutRing, type StageLayout } from "./geometry.ts";
import { interactionOf, useInteraction } from "./interaction.ts";
import { Links } from "./links.tsx";
import { Member } from "./member.tsx";
import { CLUSTER_MESSAGES } from "./messages.ts";
import { loadMenu } from "./open-menu.tsx";
import { layoutSplit } from "./split-layout.ts";
import type { DrawnPath, default as StagePointer } from "./stage-pointer.ts";
import css from "./stage.module.css";
import { Tile } from "./tiles.tsx";
import { useMoving } from "./use-moving.ts";

const loadPopover = () => import("./flight-popover.tsx");
const FlightPopover = lazyPanel(loadPopover);
const StageSummary = lazyPanel(() => import("./stage-summary.tsx"));
const PartitionAreas = lazyPanel(() => import("./partition-areas.tsx"));
const RequestMarks = lazyPanel(() => import("./request-marks.tsx"));

/** Prefetches the menus when the pointer comes near. */
function fetchMenus(): void {
  void loadMenu();
  void loadPopover();
}

export function Ring({ reword }: { readonly reword?: Rewording }) {
  const { list } = useLanguage();
  const messages = useMessages(CLUSTER_MESSAGES);
  const interaction = interactionOf(useRunId());
  const members = useView(memberIds);
  const others = useView(({ clients }) => [...clients.keys()].join(" "));
  const started = useView(hasStarted);
  const sides = useView(sidesOf);
  const hasConsole = useView(({ etcd }) => (etcd?.console ?? null) !== null);
  const isRegister = useRunState(subjectOf) === "raft";
  const opened = useInteraction((state) => state.opened);
  const { scale } = usePalette();
  const [field, size] = useSize();

  const tiles = useMemo(
    () => (isRegister || others === "" ? [] : (others.split(" ") as ProcessId[])),
    [isRegister, others],
  );
  const layout = useMoving(
    useMemo(
      () => size && layoutSplit(layoutRing(members, tiles, { ...size, scale }), sides),
      [members, tiles, size, scale, sides],
    ),
  );
  const [stroke, onPointer, swallowsClick] = usePointer(layout);
  const gesture = stroke?.meaning;

  return (
    <section
      ref={field}
      className={css["stage"]}
      aria-label={messages.stageLabel}
      aria-busy={layout?.moving}
      data-drawing={stroke === null ? undefined : ""}
      onPointerEnter={fetchMenus}
      onPointerDown={onPointer}
      onPointerMove={onPointer}
      onPointerUp={onPointer}
      onPointerCancel={onPointer}
      onPointerLeave={onPointer}
    >
      {layout === null ? null : (
        <>
          {layout.grounds.length === 0 ? null : <PartitionAreas layout={layout} />}
          <svg className={css["layer"]} width={layout.width} height={layout.height} aria-hidden>
            <Links layout={layout} marked={gesture !== undefined && "pairs" in gesture ? gesture.pairs : []} />
          </svg>
          {members.map((id) => (
            <Member
              key={id}
              id={id}
              left={layout.places.get(id)?.x ?? 0}
              top={layout.places.get(id)?.y ?? 0}
              width={diameterOf(layout)}
              caught={gesture?.is === "split" && gesture.inside.includes(id)}
              swallowsClick={swallowsClick}
            />
          ))}
          <Canvases layout={layout} reword={reword} />
          <svg className={css["layer"]} width={layout.width} height={layout.height}>
            {tiles.map((id) => (
              <Tile key={id} id={id} layout={layout} />
            ))}
            {hasConsole ? <RequestMarks layout={layout} /> : null}
            {stroke === null ? null : (
              <polyline
                className={css["stroke"]}
                data-meaning={stroke.meaning.is}
                points={stroke.path.map(({ x, y }) => `${x},${y}`).join(" ")}
              />
            )}
          </svg>
        </>
      )}
      {gesture === undefined || gesture.is === "nothing" ? null : (
        <p className={css["meaning"]}>
          {gesture.is === "split"
            ? messages.stageLasso(list(gesture.inside), list(gesture.outside))
            : (gesture.is === "cut" ? messages.stageCuts : messages.stageMends)(gesture.pairs.length)}
        </p>
      )}
      {started ? <StageSummary /> : null}
      {opened === null ? null : (
        <FlightPopover {...opened} onClose={() => interaction.setState({ opened: null, pointedAt: null })} />
      )}
    </section>
  );
}

let fetching: Promise<{ readonly default: typeof StagePointer }> | undefined;

/** Loads the stage's pointer handling on the first event. Events queue in order meanwhile, so no gesture is lost. */
function usePointer(layout: StageLayout | null) {
  const player = usePlayer();
  const [stroke, setStroke] = useState<DrawnPath | null>(null);
  const made = useRef<StagePointer>(null);
  const take = async ({ nativeEvent, currentTarget }: PointerEvent): Promise<void> => {
    if (layout === null) return;
    const late = made.current === null;
    if (late) {
      fetching ??= import("./stage-pointer.ts");
      const { default: Made } = await fetching;
      made.current ??= new Made(player, layout, setStroke);
    }
    made.current?.take(nativeEvent, currentTarget, layout, late);
  };
  const swallowsClick = useCallback(() => made.current?.pointer.swallowsClick() === true, []);
  return [stroke, (event: PointerEvent): void => void take(event), swallowsClick] as const;
}
