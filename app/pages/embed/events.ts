/** From one look at the frame to the next: the events. Each is sent when what it says has changed. */
import { clientName, SECOND } from "../../../engine/index.ts";
import { type Events, type News, type Position, VERSION } from "../../sdk/protocol.ts";
import type { Facts, Show } from "./show.ts";
import type { FrameState } from "./state.ts";

const TICK_MS = 250;

export class Reporter {
  readonly #send: (event: News & Position) => void;
  readonly #said = new Map<keyof Events, string>();
  #show: Show | null = null;
  #before: Position | null = null;
  #tickedMs = 0;

  constructor(send: (event: News & Position) => void) {
    this.#send = send;
  }

  look({ show, begun, held, wantedHeight, ticks, asked }: FrameState, nowMs: number): void {
    if (show === null) return;
    const { position, step, stopped, verdict, failed } = show.sight();
    if (show !== this.#show) this.#greet(show, position);
    this.#say("title", { title: show.about().title }, position);
    this.#say("height", wantedHeight === null || asked.size === "talk" ? null : { px: wantedHeight }, position);
    this.#say("failed", failed === null ? null : { why: failed }, position);
    if (!begun) return;
    const played = this.#before?.playing ?? false;
    if (position.playing && !played) this.#send({ type: "playing", ...position });
    // What came and went between two pictures is told too, at its own instant.
    const [from, to] = [Math.round((this.#before?.at ?? 0) * SECOND), Math.round(position.at * SECOND)];
    const passed = played ? show.instants().filter((at) => at > from && at < to) : [];
    for (const at of [...passed, to]) this.#facts(show.factsAt(at), { ...position, at: at / SECOND });
    this.#say("step", step, position);
    this.#say("verdict", verdict === null ? null : { says: verdict }, position);
    if (played && !position.playing) this.#send({ type: "paused", why: held ?? stopped ?? "asked", ...position });
    if (ticks && position.playing && nowMs - this.#tickedMs >= TICK_MS) {
      this.#tickedMs = nowMs;
      this.#send({ type: "tick", ...position });
    }
    this.#before = position;
  }

  #greet(show: Show, position: Position): void {
    this.#show = show;
    this.#before = null;
    this.#said.clear();
    this.#send({ type: "ready", version: VERSION, ...show.about(), ...position });
  }

  #facts({ leader, lock, committed, broken }: Facts, position: Position): void {
    const believes = lock?.believes.map(clientName) ?? [];
    this.#say("leader", leader, position);
    this.#say("lock", lock && { holds: lock.holds && clientName(lock.holds), believes }, position);
    this.#say("overlap", believes.length > 1 ? { who: believes } : null, position);
    this.#say("committed", committed, position);
    this.#say("rule-broken", broken, position);
  }

  #say<Type extends keyof Events>(type: Type, fields: Events[Type] | null, position: Position): void {
    const text = JSON.stringify(fields);
    if (fields !== null && text !== this.#said.get(type)) this.#send({ ...({ type, ...fields } as News), ...position });
    this.#said.set(type, text);
  }
}

/** As the server has it that knows most. */
export function committedOf(
  servers: Iterable<{ readonly commit: number; readonly value: string | null }>,
): Facts["committed"] {
  const [most] = [...servers].toSorted((a, b) => b.commit - a.commit);
  return most === undefined || most.commit === 0 ? null : { index: most.commit, value: most.value };
}
