/** Turns changes of the embed's state into protocol events. An event is sent only when its contents have changed. */
import { clientName, SECOND } from "../../../engine/index.ts";
import type { RunView } from "../../playback/playback.ts";
import { type StageEventMap, type StageEvent, type Position, VERSION } from "../../sdk/protocol.ts";
import type { EmbedContent } from "./content.ts";
import type { FrameState } from "./state.ts";

const TICK_MS = 250;

/** The position as the protocol reports it: in seconds from the story's start. */
export function positionOf({ playback }: EmbedContent): Position {
  const { at, origin, event, playing } = playback.position();
  return { at: (at - origin) / SECOND, event, step: (playback.info().narration?.scene ?? -1) + 1, playing };
}

export class Reporter {
  readonly #send: (event: StageEvent & Position) => void;
  /** The last contents of each event, as JSON. */
  readonly #last = new Map<keyof StageEventMap, string>();
  #content: EmbedContent | null = null;
  #lastPosition: Position | null = null;
  #lastTickMs = 0;

  constructor(send: (event: StageEvent & Position) => void) {
    this.#send = send;
  }

  update({ show, started, pausedBy, wantedHeight, ticks, options }: FrameState, nowMs: number): void {
    if (show === null) return;
    const [position, { step, control = null, stopped, verdict, violation, failed }] = [positionOf(show), show.status()];
    if (show !== this.#content) this.#sendReady(show, position);
    this.#sendIfChanged("title", { title: show.about().title }, position);
    this.#sendIfChanged(
      "height",
      wantedHeight === null || options.size === "talk" ? null : { px: wantedHeight },
      position,
    );
    this.#sendIfChanged("failed", failed === null ? null : { why: failed }, position);
    if (!started) return;
    const wasPlaying = this.#lastPosition?.playing ?? false;
    if (position.playing && !wasPlaying) this.#send({ type: "playing", ...position });
    // A state that began and ended between two frames is reported too, with its own time.
    const { playback } = show;
    const { at: to, origin } = playback.position();
    const from = origin + Math.round((this.#lastPosition?.at ?? 0) * SECOND);
    const passed = wasPlaying ? playback.changeTimes().filter((at) => at > from && at < to) : [];
    for (const at of [...passed, to])
      this.#sendView(playback.view(at), violation, { ...position, at: (at - origin) / SECOND });
    this.#sendIfChanged("step", step, position);
    this.#sendIfChanged("control", control, position);
    this.#sendIfChanged("verdict", verdict === null ? null : { says: verdict }, position);
    if (wasPlaying && !position.playing)
      this.#send({ type: "paused", why: pausedBy ?? stopped ?? "asked", ...position });
    if (ticks && position.playing && nowMs - this.#lastTickMs >= TICK_MS) {
      this.#lastTickMs = nowMs;
      this.#send({ type: "tick", ...position });
    }
    this.#lastPosition = position;
  }

  #sendReady(show: EmbedContent, position: Position): void {
    this.#content = show;
    this.#lastPosition = null;
    this.#last.clear();
    this.#send({ type: "ready", version: VERSION, ...show.about(), ...position });
  }

  #sendView({ leader, lock, committed, violation: rule }: RunView, why: string | null, position: Position): void {
    const believes = lock?.believes.map(clientName) ?? [];
    this.#sendIfChanged("leader", leader, position);
    this.#sendIfChanged("lock", lock && { holds: lock.holds && clientName(lock.holds), believes }, position);
    this.#sendIfChanged("overlap", believes.length > 1 ? { who: believes } : null, position);
    this.#sendIfChanged("committed", committed, position);
    this.#sendIfChanged("rule-broken", rule === null || why === null ? null : { rule, why }, position);
  }

  #sendIfChanged<Type extends keyof StageEventMap>(
    type: Type,
    fields: StageEventMap[Type] | null,
    position: Position,
  ): void {
    const json = JSON.stringify(fields);
    if (fields !== null && json !== this.#last.get(type))
      this.#send({ ...({ type, ...fields } as StageEvent), ...position });
    this.#last.set(type, json);
  }
}
