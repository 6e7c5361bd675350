/** A gesture recogniser for hover, tap, long press and drawn paths. It is independent of the DOM and the cluster. */
import { HOLD_MS } from "../../../shared/ui/use-long-press.ts";
import type { ProcessId } from "../../../../engine/index.ts";
import type { Point } from "./geometry.ts";
import { pathLength } from "./paths.ts";

export interface Contact {
  readonly pointer: number;
  readonly device: string;
  /** The first finger, or the left button. */
  readonly main: boolean;
  readonly onStage: Point;
  readonly inWindow: Point;
  readonly member: ProcessId | null;
}

export interface PointerHandlers {
  hover(contact: Contact): void;
  /** Only for taps outside members, which are buttons and handle their own clicks. */
  tap(contact: Contact): void;
  hold(member: ProcessId, contact: Contact): void;
  /** The path so far; null when it ends, finished or not. */
  draw(path: readonly Point[] | null): void;
  finish(path: readonly Point[]): void;
}

type State =
  /** `spent`: the last press was a long press or a path, so the click that follows it is ignored. */
  | { readonly is: "idle" | "spent" }
  | { readonly is: "pressed" | "drawing"; readonly first: Contact; readonly path: readonly Point[] };

/** A path shorter than this counts as a click. */
const DRAG_MIN = 8;
/** The minimum distance between a path's points. */
const PATH_STEP = 5;

export class Pointer {
  readonly #acts: PointerHandlers;
  #state: State = { is: "idle" };
  #holdTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(actions: PointerHandlers) {
    this.#acts = actions;
  }

  get isDrawing(): boolean {
    return this.#state.is === "drawing";
  }

  down(contact: Contact): void {
    if (!contact.main) return;
    this.cancel();
    this.#state = { is: "pressed", first: contact, path: [contact.onStage] };
    const { member, device } = contact;
    if (member !== null && device !== "mouse") this.#holdTimer = setTimeout(() => this.#held(member, contact), HOLD_MS);
  }

  move(contact: Contact): void {
    const state = this.#state;
    if ("first" in state && state.first.pointer === contact.pointer)
      this.#extend(state.first, [...state.path, contact.onStage]);
    else if (contact.device !== "touch") this.#acts.hover(contact);
  }

  up(): void {
    const state = this.#state;
    if (!("first" in state)) return;
    this.cancel();
    if (state.is === "drawing") {
      this.#state = { is: "spent" };
      this.#acts.finish(state.path);
    } else if (state.first.member === null) this.#acts.tap(state.first);
  }

  cancel(): void {
    clearTimeout(this.#holdTimer);
    if (this.isDrawing) this.#acts.draw(null);
    this.#state = { is: "idle" };
  }

  /** Whether this click only ends a long press or a path. Returns true once. */
  swallowsClick(): boolean {
    if (this.#state.is !== "spent") return false;
    this.#state = { is: "idle" };
    return true;
  }

  #extend(first: Contact, path: readonly Point[]): void {
    if (pathLength(path.slice(-2)) < PATH_STEP) return;
    this.#state = { is: pathLength(path) < DRAG_MIN ? "pressed" : "drawing", first, path };
    if (this.isDrawing) this.#acts.draw(path);
  }

  #held(member: ProcessId, contact: Contact): void {
    if (this.isDrawing) return;
    this.#state = { is: "spent" };
    this.#acts.hold(member, contact);
  }
}
