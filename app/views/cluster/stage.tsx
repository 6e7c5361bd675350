/**
 * The sandbox's animated cluster. Members and clients are focusable SVG. Messages and timers are on a canvas that is
 * drawn each frame outside React, and logs are on a canvas that is drawn when they change.
 */
import {
  type PointerEvent,
  type ReactNode,
  Suspense,
  useCallback,
  useEffect,
  useId,
  useMemo,
  useRef,
  useState,
} from "react";
import { isDown, type ProcessId } from "../../../engine/index.ts";
import { useMessages } from "../../i18n/store.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { usePlayer, useView, useRunState, useRunId } from "../../playback/live/use.ts";
import { clientIds, hasStarted, inPast, memberIds, subjectOf } from "../../playback/store/selectors.ts";
import { sidesOf } from "../../playback/store/sides.ts";
import { readRunState } from "../../playback/store/run-state.ts";
import { classes } from "../../shared/ui/css.ts";
import { usePalette } from "../../shared/ui/palette.ts";
import { useMedia } from "../../shared/ui/use-media.ts";
import { useSize } from "../../shared/ui/use-size.ts";
import { lazyPanel } from "../boundary/lazy-panel.tsx";
import { Canvases } from "./canvases.tsx";
import { Client, Tile } from "./client.tsx";
import { layoutRing, layoutStage, type StageLayout } from "./geometry.ts";
import type { Gesture } from "./gesture.ts";
import { headlineSelector } from "./headline.ts";
import { interactionOf, useInteraction } from "./interaction.ts";
import { describeStatus, headlineDetails, statusText } from "./labels.ts";
import { Links } from "./links.tsx";
import { Member, type MemberActions, Track } from "./member.tsx";
import { CLUSTER_MESSAGES } from "./messages.ts";
import { layoutSplit } from "./split-layout.ts";
import type { default as StagePointer, DrawnPath } from "./stage-pointer.ts";
import css from "./stage.module.css";

const loadMenu = () => import("./process-menu.tsx");
const loadPopover = () => import("./flight-popover.tsx");
const ProcessMenu = lazyPanel(loadMenu);
const StageSummary = lazyPanel(() => import("./stage-summary.tsx"));
const FlightPopover = lazyPanel(loadPopover);
const PartitionAreas = lazyPanel(() => import("./partition-areas.tsx"));
const RequestMarks = lazyPanel(() => import("./request-marks.tsx"));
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
  /** Draws only the ring and small client tiles, for a page that shows the headline and the logs itself. */
  readonly compact?: boolean;
}

const caughtBy = (meaning: Gesture, id: string): boolean =>
  meaning.is === "split" && meaning.inside.some((m) => m === id);

export function Stage({ onWrite, compact = false }: Props) {
  const { text, list } = useLanguage();
  const messages = useMessages(CLUSTER_MESSAGES);
  const runId = useRunId();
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
  const interaction = interactionOf(runId);

  const sides = useView(sidesOf);
  const typed = useView(({ etcd }) => (etcd?.console ?? null) !== null);
  const isRegister = useRunState(subjectOf) === "raft";
  const whole = useMemo(() => {
    if (size === null) return null;
    const box = { width: Math.max(1, size.width), height: Math.max(1, size.height), scale: palette.scale };
    if (!compact) return layoutStage(members, clients, box.width, box.height, box.scale, resource);
    return layoutRing(members, isRegister ? [] : [...clients, ...(resource === null ? [] : [resource])], box);
  }, [members, clients, size, palette.scale, resource, compact, isRegister]);
  const layout = useMoving(useMemo(() => whole && layoutSplit(whole, sides), [whole, sides]));

  const isRing = layout?.compact === true;
  // On the compact ring the resource is a tile, so the lock's marks must not draw its card.
  const marked =
    layout && isRing ? { ...layout, places: new Map([...layout.places].filter(([id]) => id !== resource)) } : layout;

  const [stroke, onPointer, swallowsClick] = usePointer(layout);

  const actions = useMemo<MemberActions>(
    () => ({
      toggle: (id) => {
        if (swallowsClick()) return;
        const liveness = readRunState(runId).view.members.get(id)?.liveness;
        const down = isDown(liveness);
        void player.dispatch({ type: down ? "restart" : "crash", process: id });
      },
      menu: (id, x, y, byKey) => interaction.setState({ menu: { member: id, x, y, byKey }, pointedAt: null }),
      near: fetchMenus,
      crashHint: `${hints}-crash`,
      restartHint: `${hints}-restart`,
    }),
    [runId, player, interaction, hints, swallowsClick],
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
                <LabMarks layout={marked ?? layout} />
                {isRing && resource !== null ? <Tile id={resource} name={messages.resource} layout={layout} /> : null}
              </Suspense>
            ) : (
              clients.map((id) => <Client key={id} id={id} layout={layout} onWrite={writeAnywhere} />)
            )}
            {members.map((id) => (
              <Member
                key={id}
                id={id}
                layout={layout}
                actions={actions}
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
      {compact ? null : (
        <ClusterHeadline>
          {inLab ? (
            <Suspense fallback={null}>
              <LockHeadline />
            </Suspense>
          ) : null}
        </ClusterHeadline>
      )}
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

const Unstarted = lazyPanel(() => import("./recovery/unstarted.tsx"));

/** The stage's headline: which member leads, or why none does. */
function ClusterHeadline({ children }: { readonly children: ReactNode }) {
  const language = useLanguage();
  const head = useView(useMemo(() => headlineSelector(), []));
  const past = useRunState(inPast);
  const { status } = head;
  const news = useRunState(({ view, playing, speed }) =>
    status.is === "leads"
      ? statusText(language, view, status.leader, !playing || speed === "auto" || Number(speed) < 0.1)
      : null,
  );
  return (
    <div className={css["headline"]} data-standing={status.is} data-second={children === null ? undefined : ""}>
      {children}
      <h2>{news || describeStatus(language, status)}</h2>
      <p>
        {status.is === "starting" ? language.text("app.opening") : headlineDetails(language, head)}
        {past ? <span className={css["past"]}>{language.text("head.past")}</span> : null}
      </p>
      <Suspense>{head.absent ? <Unstarted /> : null}</Suspense>
    </div>
  );
}

const MOVE_MS = 400;

const sidesIn = (layout: StageLayout): string => layout.grounds.map(({ ids }) => ids.join()).join("|");

/** Animates members to their new positions when the sides of a partition change. */
function useMoving(to: StageLayout | null): StageLayout | null {
  const still = useMedia("(prefers-reduced-motion: reduce)");
  const [last, setLast] = useState(to);
  const [from, setFrom] = useState<StageLayout | null>(null);
  const [part, setPart] = useState(1);
  if (last !== to) {
    setLast(to);
    if (last !== null && to !== null && !still && sidesIn(last) !== sidesIn(to)) {
      setFrom(from === null ? last : between(from, last, part));
      setPart(0);
    }
  }
  useEffect(() => {
    if (from === null) return undefined;
    const began = performance.now();
    let frame = requestAnimationFrame(function move() {
      const gone = Math.min(1, (performance.now() - began) / MOVE_MS);
      setPart(gone * gone * (3 - 2 * gone));
      if (gone < 1) frame = requestAnimationFrame(move);
      else setFrom(null);
    });
    return () => cancelAnimationFrame(frame);
  }, [from]);
  return useMemo(() => (from === null || to === null ? to : between(from, to, part)), [from, to, part]);
}

function between(from: StageLayout, to: StageLayout, part: number): StageLayout {
  const mix = (a: number, b: number): number => a + (b - a) * part;
  const places = Array.from(to.places, ([id, place]) => {
    const { x, y, rim } = from.places.get(id) ?? place;
    return [id, { x: mix(x, place.x), y: mix(y, place.y), rim: mix(rim, place.rim) }] as const;
  });
  return { ...to, disc: mix(from.disc, to.disc), places: new Map(places), moving: true };
}
