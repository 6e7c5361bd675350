/** Connects the gesture recogniser to the stage: DOM events in, and menus, drawn paths and commands out. */
import { isProcessId, type MessageId, type ProcessId, type SimulationView } from "../../../../engine/index.ts";
import type { LivePlayback } from "../../../playback/live/controls.ts";
import { readRunState } from "../../../playback/store/run-state.ts";
import { sidesOf } from "../../../playback/store/sides.ts";
import { flightPoint } from "./flight-point.ts";
import type { Point, StageLayout } from "./geometry.ts";
import { commandOf, type Gesture, gestureOf } from "./gesture.ts";
import { interactionOf } from "./interaction.ts";
import { laneAside } from "./motion.ts";
import { type Contact, Pointer, type PointerHandlers } from "./pointer.ts";

export interface DrawnPath {
  readonly path: readonly Point[];
  readonly meaning: Gesture;
}

/** How near a finger or a pen must come to a message, in CSS pixels. */
const FINGER_REACH = 24;

export default class StagePointer implements PointerHandlers {
  readonly pointer = new Pointer(this);
  readonly #player: LivePlayback;
  readonly #show: (stroke: DrawnPath | null) => void;
  #layout: StageLayout;

  constructor(player: LivePlayback, layout: StageLayout, show: (stroke: DrawnPath | null) => void) {
    this.#player = player;
    this.#layout = layout;
    this.#show = show;
  }

  /** @param late whether the event waited for this module to load, in which case its pointer cannot be captured */
  take(event: PointerEvent, stage: Element, layout: StageLayout, late: boolean): void {
    this.#layout = layout;
    switch (event.type) {
      case "pointerdown":
        return this.pointer.down(contactOf(event, stage));
      case "pointermove":
        this.pointer.move(contactOf(event, stage));
        if (this.pointer.isDrawing && !late) stage.setPointerCapture(event.pointerId);
        return;
      case "pointerup":
        return this.pointer.up();
      case "pointercancel":
        return this.pointer.cancel();
      default: // the pointer has left the stage
        return this.#pointAt(null);
    }
  }

  hover({ onStage }: Contact): void {
    this.#pointAt(this.#messageAt(onStage));
  }

  tap({ onStage, inWindow, device }: Contact): void {
    const message = this.#messageAt(onStage, device === "mouse" ? undefined : FINGER_REACH);
    if (message === null) return;
    this.#player.pause();
    interactionOf(this.#player.runId).setState({ opened: { message, ...inWindow }, pointedAt: message });
  }

  hold(member: ProcessId, { inWindow }: Contact): void {
    interactionOf(this.#player.runId).setState({ menu: { member, ...inWindow, byKey: false }, pointedAt: null });
  }

  draw(path: readonly Point[] | null): void {
    this.#show(path === null ? null : { path, meaning: this.#meaningOf(path) });
  }

  finish(path: readonly Point[]): void {
    const command = commandOf(this.#meaningOf(path), sidesOf(readRunState(this.#player.runId).view));
    if (command !== null) void this.#player.dispatch(command);
  }

  #meaningOf(path: readonly Point[]): Gesture {
    const { memberIds, cuts } = readRunState(this.#player.runId).view;
    return gestureOf(path, memberIds, this.#layout.places, cuts);
  }

  #messageAt(point: Point, reach?: number): MessageId | null {
    const { view } = readRunState(this.#player.runId);
    return flightAt(point, view, view.at, this.#layout, reach);
  }

  /** An opened message stays highlighted. */
  #pointAt(message: MessageId | null): void {
    const interaction = interactionOf(this.#player.runId);
    const { opened, pointedAt } = interaction.getState();
    if (opened === null && pointedAt !== message) interaction.setState({ pointedAt: message });
  }
}

function contactOf(event: PointerEvent, stage: Element): Contact {
  const { clientX: x, clientY: y, target } = event;
  const { left, top } = stage.getBoundingClientRect();
  const id = (target instanceof Element ? target.closest("[data-member]") : null)?.getAttribute("data-member") ?? "";
  return {
    pointer: event.pointerId,
    device: event.pointerType,
    main: event.isPrimary && event.button === 0,
    onStage: { x: x - left, y: y - top },
    inWindow: { x, y },
    member: isProcessId(id) ? id : null,
  };
}

const HIT_RADIUS = 14;

/** Finds the message nearest to a point, within `reach` pixels. */
function flightAt(
  point: Point,
  view: Pick<SimulationView, "flights">,
  now: number,
  layout: StageLayout,
  reach = HIT_RADIUS,
): MessageId | null {
  let best: MessageId | null = null;
  let nearest = reach * layout.scale;
  for (const flight of view.flights.values()) {
    const from = layout.places.get(flight.from);
    const to = layout.places.get(flight.to);
    if (from === undefined || to === undefined) continue;
    const at = flightPoint(flight, now, from, to, laneAside(layout));
    const distance = Math.hypot(at.x - point.x, at.y - point.y);
    if (distance < nearest) {
      nearest = distance;
      best = flight.id;
    }
  }
  return best;
}
