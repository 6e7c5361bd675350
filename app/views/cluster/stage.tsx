/**
 * The sandbox's animated cluster. Members and clients are focusable SVG. Messages and timers are on a canvas that is
 * drawn each frame outside React, and logs are on a canvas that is drawn when they change.
 */
import { Suspense, useCallback, useContext, useId, useMemo } from "react";
import { isDown, type ProcessId } from "../../../engine/index.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { usePlayer } from "../../playback/live/use.ts";
import { interactionOf, useInteraction } from "../../playback/store/attention.ts";
import { clientIds, hasStarted, memberIds } from "../../playback/store/selectors.ts";
import { sidesOf } from "../../playback/store/sides.ts";
import { useView, useWorldId } from "../../playback/store/use.ts";
import { readWorld } from "../../playback/store/worlds.ts";
import { classes } from "../../shared/ui/css.ts";
import { usePalette } from "../../shared/ui/use-palette.ts";
import { useSize } from "../../shared/ui/use-size.ts";
import { lazyPanel } from "../boundary/lazy-panel.tsx";
import { Canvases } from "./canvases.tsx";
import { Client } from "./client.tsx";
import { StageExtension } from "./extension.ts";
import { layoutStage } from "./geometry.ts";
import type { Gesture } from "./gesture.ts";
import { ClusterHeadline } from "./headline-words.tsx";
import { Links } from "./links.tsx";
import { Member, type MemberActions } from "./member.tsx";
import { layoutSplit } from "./split-layout.ts";
import css from "./stage.module.css";
import { Track } from "./track.tsx";
import { useMoving } from "./use-moving.ts";
import { usePointer } from "./use-pointer.ts";

const loadMenu = () => import("./process-menu.tsx");
const loadPopover = () => import("./flight-popover.tsx");
const ProcessMenu = lazyPanel(loadMenu);
const StageSummary = lazyPanel(() => import("./stage-summary.tsx"));
const FlightPopover = lazyPanel(loadPopover);
const PartitionAreas = lazyPanel(() => import("./grounds.tsx"));
const RequestMarks = lazyPanel(() => import("./life-marks.tsx"));
const LabMarks = lazyPanel(() => import("./lab-marks.tsx"));
const LockHeadline = lazyPanel(() => import("./lock-headline.tsx"));

/** Prefetches the menus when the pointer or the focus comes near. */
function fetchMenus(): void {
  void loadMenu();
  void loadPopover();
}

const NOTHING: Gesture = { is: "nothing" };

interface Props {
  /** Focuses the write field. Without it, the controls for writing are left out. */
  readonly onWrite?: (() => void) | undefined;
}

const caughtBy = (meaning: Gesture, id: string): boolean =>
  meaning.is === "split" && meaning.inside.some((m) => m === id);

export function Stage({ onWrite }: Props) {
  const { text, list } = useLanguage();
  const world = useWorldId();
  const player = usePlayer();
  const members = useView(memberIds);
  const clients = useView(clientIds);
  const started = useView(hasStarted);
  const resource = useView((view) => view.lab?.resource?.id ?? null);
  const inLab = useView((view) => view.lab !== null);
  const palette = usePalette();
  const [field, size] = useSize();
  const hints = useId();
  const menu = useInteraction((interaction) => interaction.menu);
  const opened = useInteraction((interaction) => interaction.opened);
  const interaction = interactionOf(world);

  const extension = useContext(StageExtension);
  const sides = useView(sidesOf);
  const typed = useView(({ etcd }) => (etcd?.console ?? null) !== null);
  const whole = useMemo(
    () =>
      size === null
        ? null
        : (extension?.arrange(members, { ...size, scale: palette.scale }) ??
          layoutStage(members, clients, Math.max(1, size.width), Math.max(1, size.height), palette.scale, resource)),
    [members, clients, size, palette.scale, resource, extension],
  );
  const layout = useMoving(useMemo(() => whole && layoutSplit(whole, sides), [whole, sides]));

  const [stroke, onPointer, swallowsClick] = usePointer(layout);

  const actions = useMemo<MemberActions>(
    () => ({
      toggle: (id) => {
        if (swallowsClick()) return;
        const liveness = readWorld(world).view.members.get(id)?.liveness;
        const down = isDown(liveness);
        void player.dispatch({ type: down ? "restart" : "crash", process: id });
      },
      menu: (id, x, y, byKey) => interaction.setState({ menu: { member: id, x, y, byKey }, pointedAt: null }),
      near: fetchMenus,
      crashHint: `${hints}-crash`,
      restartHint: `${hints}-restart`,
    }),
    [world, player, interaction, hints, swallowsClick],
  );

  const closeMenu = useCallback(() => interaction.setState({ menu: null }), [interaction]);
  const closePopover = useCallback(() => interaction.setState({ opened: null, pointedAt: null }), [interaction]);
  const writeAt = useCallback(
    (id: ProcessId | null) => {
      interaction.setState((before) => ({ writeThrough: id, writeFocusCount: before.writeFocusCount + 1 }));
      onWrite?.();
    },
    [interaction, onWrite],
  );
  const writeAnywhere = useMemo(() => (onWrite === undefined ? undefined : () => writeAt(null)), [onWrite, writeAt]);

  return (
    <section
      ref={field}
      className={css["stage"]}
      aria-label={text("stage.label")}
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
          <Suspense fallback={null}>{layout.grounds.length === 0 ? null : <PartitionAreas layout={layout} />}</Suspense>
          {extension && <extension.Layer layout={layout} />}
          <svg className={css["layer"]} width={layout.width} height={layout.height} aria-hidden>
            {members.map((id) => (
              <Track key={id} id={id} layout={layout} />
            ))}
            <Links layout={layout} marked={stroke !== null && "pairs" in stroke.meaning ? stroke.meaning.pairs : []} />
          </svg>
          <Canvases layout={layout} />
          <svg className={classes(css["layer"], css["actors"])} width={layout.width} height={layout.height}>
            {inLab ? (
              <Suspense fallback={null}>
                <LabMarks layout={layout} />
              </Suspense>
            ) : (
              clients.map((id) => <Client key={id} id={id} layout={layout} onWrite={writeAnywhere} />)
            )}
            {members.map((id) => (
              <Member
                key={id}
                id={id}
                layout={layout}
                acts={actions}
                caught={caughtBy(stroke?.meaning ?? NOTHING, id)}
              />
            ))}
            <Suspense fallback={null}>{typed ? <RequestMarks layout={layout} /> : null}</Suspense>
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
      <ClusterHeadline>
        {inLab ? (
          <Suspense fallback={null}>
            <LockHeadline />
          </Suspense>
        ) : extension ? (
          <extension.Headline />
        ) : null}
      </ClusterHeadline>
      {stroke === null || stroke.meaning.is === "nothing" ? null : (
        <p className={css["meaning"]}>
          {stroke.meaning.is === "split"
            ? text("stage.lasso", { inside: list(stroke.meaning.inside), outside: list(stroke.meaning.outside) })
            : text(stroke.meaning.is === "cut" ? "stage.cuts" : "stage.mends", { count: stroke.meaning.pairs.length })}
        </p>
      )}
      <p id={actions.crashHint} hidden>
        {text("member.hint.crash")}
      </p>
      <Suspense fallback={null}>
        {started ? <StageSummary restartHint={actions.restartHint} /> : null}
        {menu === null ? null : (
          <ProcessMenu
            key={menu.member}
            id={menu.member}
            x={menu.x}
            y={menu.y}
            byKey={menu.byKey}
            onClose={closeMenu}
            onWrite={onWrite === undefined ? null : writeAt}
          />
        )}
        {opened === null ? null : <FlightPopover {...opened} onClose={closePopover} />}
      </Suspense>
    </section>
  );
}
