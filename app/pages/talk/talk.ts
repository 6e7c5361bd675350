import { createStore, type StoreApi } from "zustand/vanilla";
import { present } from "../../../engine/index.ts";
import { crashLeader, type Playback } from "../../playback/playback.ts";
import type { PresentationPlayback } from "../../playback/replay/controls.ts";
import { type Stop, stopName } from "../../playback/replay/stops.ts";
import { directionOf, isBrowserShortcut } from "./keys.ts";
import type { Leave } from "./leave.ts";
import { mirrorStyles } from "./mirror-styles.ts";

const CONTROLS = "a, button, input, label, nav, dialog, [role=button], [role=menu], [role=slider], [data-control]";

interface Screens {
  readonly presentation: PresentationPlayback;
  readonly black: boolean;
  readonly showsKeys: boolean;
  /** The body of the speaker's window. */
  readonly notes: HTMLElement | "blocked" | null;
}

export class Talk {
  readonly store: StoreApi<Screens>;
  readonly presentations: readonly PresentationPlayback[];
  readonly #leave: Leave | undefined;
  #window: Window | null = null;

  /** @param leave ends the talk. Without it, the talk has no exit. */
  constructor(presentations: readonly PresentationPlayback[], leave?: Leave) {
    this.#leave = leave;
    this.presentations = presentations;
    this.store = createStore<Screens>(() => ({
      presentation: present(presentations[0], "a story"),
      black: false,
      showsKeys: false,
      notes: null,
    }));
  }

  /** The name of the stop that a story is at, for the URL. */
  nameOf(presentation: PresentationPlayback, stop: number): string {
    return stopName(this.#stops, this.#stopsBefore(presentation) + stop);
  }

  /** @param name see `stopName`. A number beyond the last stands for the last, and anything else for the talk's start. */
  async begin(name: string | null): Promise<void> {
    const stops = this.#stops;
    const place = stops.findLastIndex(({ edge }, i) =>
      edge ? edge === name : Number(stopName(stops, i)) <= Number(name),
    );
    await this.#jumpTo(Math.max(0, place));
  }

  get canLeave(): boolean {
    return this.#leave !== undefined;
  }

  leave(): void {
    this.#leave?.(this.store.getState().presentation);
  }

  showKeys(showsKeys: boolean): void {
    this.store.setState({ showsKeys });
  }

  press(event: KeyboardEvent): void {
    // A focused slider keeps the arrow keys. A clicker sends Page Up and Page Down.
    const isSliding = event.target instanceof HTMLInputElement && /^(?:Arrow|Home|End)/.test(event.key);
    if (isBrowserShortcut(event) || isSliding) return;
    const { presentation, black, showsKeys } = this.store.getState();
    const key = event.key.toLowerCase();
    const direction = directionOf(event);
    const numbered = presentation.stops.findIndex(({ index, edge }) => edge === undefined && String(index + 1) === key);
    if (key === "?" || (showsKeys && (key === "escape" || direction !== undefined))) this.showKeys(!showsKeys);
    else if (key === "b" || key === "." || (black && direction !== undefined)) this.#setBlank(!black);
    else if (direction !== undefined && event.shiftKey) stepToChange(presentation, direction);
    else if (direction !== undefined) void this.navigate(direction);
    else if (key === "l") crashLeader(presentation);
    else if (key === "n") void this.openNotes();
    else if (key === "f") toggleFullScreen();
    else if (key === "escape") this.#escape(event.repeat);
    else if (key === "home" || key === "end") void this.#jumpTo(key === "home" ? 0 : this.#stops.length - 1);
    else if (numbered >= 0) void presentation.go(numbered);
    else return;
    event.preventDefault();
  }

  /** A click on a part that does nothing itself advances, as on any slide. */
  click({ target, button }: MouseEvent): void {
    const isOnControl = !(target instanceof Element && target.isConnected) || target.closest(CONTROLS) !== null;
    if (button !== 0 || isOnControl || getSelection()?.type === "Range") return;
    if (this.store.getState().black) this.#setBlank(false);
    else void this.navigate("next");
  }

  /** A key that is held must not return to the script and then end the talk as well. */
  #escape(isRepeated: boolean): void {
    const { presentation } = this.store.getState();
    const { stop, isOffScript } = presentation.progress.getState();
    if (isOffScript) void presentation.go(stop);
    else if (!isRepeated) this.leave();
  }

  get #stops(): Stop[] {
    return this.presentations.flatMap(({ stops }) => stops);
  }

  #stopsBefore(presentation: PresentationPlayback): number {
    return this.presentations
      .slice(0, this.presentations.indexOf(presentation))
      .reduce((sum, { stops }) => sum + stops.length, 0);
  }

  /** @param place counted through all stories, from 0 */
  async #jumpTo(place: number): Promise<void> {
    const presentation = present(
      this.presentations.findLast((one) => this.#stopsBefore(one) <= place),
      "a story",
    );
    await this.#enter(presentation, place - this.#stopsBefore(presentation), false);
  }

  /** Playback is frozen while the screen is blank, so the audience misses nothing. */
  #setBlank(black: boolean): void {
    for (const presentation of this.presentations) presentation.isFrozen = black;
    this.store.setState({ black });
  }

  async navigate(direction: "next" | "back"): Promise<void> {
    const { presentation } = this.store.getState();
    const other = this.presentations[this.presentations.indexOf(presentation) + (direction === "next" ? 1 : -1)];
    if (!(await presentation[direction]()) && other !== undefined)
      await this.#enter(other, direction === "next" ? 0 : other.stops.length - 1, direction === "next");
  }

  async #enter(presentation: PresentationPlayback, stop: number, plays: boolean): Promise<void> {
    this.store.getState().presentation.pause();
    this.store.setState({ presentation });
    await presentation.go(stop, plays);
  }

  /** Opens a blank window that this page renders into. It needs no URL, so it also works from a local file. */
  async openNotes(): Promise<void> {
    if (this.#window?.closed === false) return this.#window.focus();
    const opened = window.open("", "", "popup,width=1280,height=800");
    this.#window = opened;
    if (opened === null) return this.store.setState({ notes: "blocked" });
    const { documentElement: html, body } = opened.document;
    Object.assign(html.dataset, { theme: "dark", view: "speaker" });
    opened.addEventListener("keydown", (event) => this.press(event));
    opened.addEventListener("pagehide", () => this.store.setState({ notes: null }));
    addEventListener("pagehide", () => opened.close());
    await mirrorStyles(opened.document);
    this.store.setState({ notes: body });
  }
}

export function toggleFullScreen(): void {
  const change = document.fullscreenElement ? document.exitFullscreen() : document.documentElement.requestFullscreen();
  change.catch(() => null);
}

/** Pauses at the nearest change of state in that direction. */
function stepToChange(playback: Playback, direction: "next" | "back"): void {
  const [{ at }, times] = [playback.position(), playback.changeTimes()];
  playback.pause();
  void playback.seek(
    direction === "next"
      ? Math.min(...times.filter((time) => time > at))
      : Math.max(...times.filter((time) => time < at)),
  );
}
