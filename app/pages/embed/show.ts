/** What a frame shows, as the frame and the protocol see it: a story's film (`told/`), or a run of the engine (`live/`). */
import type { ReactNode } from "react";
import type { Command, Micros, ProcessId, StepKind } from "../../../engine/index.ts";
import type { Lang } from "../../i18n/lang.ts";
import type { Events, Mark, Position, Refusal } from "../../sdk/protocol.ts";
import type { Speed } from "../../shared/speed.ts";

export type Why = Events["paused"]["why"];

/** What is so at one instant. */
export interface Facts {
  readonly leader: Events["leader"];
  readonly lock: { readonly holds: ProcessId | null; readonly believes: readonly ProcessId[] } | null;
  readonly committed: Events["committed"] | null;
  readonly broken: Events["rule-broken"] | null;
}

export interface Sight {
  readonly position: Position;
  readonly step: Events["step"] | null;
  /** Why it stands, if it knows a reason of its own. */
  readonly stopped: Why | null;
  readonly verdict: string | null;
  readonly failed: string | null;
}

export interface PictureAsked {
  readonly lang: Lang;
  readonly theme: "light" | "dark";
  readonly as: "svg" | "png";
  readonly width: number;
}

/** Instants count from the story's start. What cannot be done throws `Refused`. */
export interface Show {
  readonly view: ReactNode;
  about(): Omit<Events["ready"], "version">;
  sight(): Sight;
  factsAt(at: Micros): Facts;
  /** At which facts change. */
  instants(): readonly Micros[];
  programs(): readonly ProcessId[];
  subscribe(listener: () => void): () => void;
  /** Makes the picture that the address asks for. */
  pose(): Promise<void>;
  /** Leaves the poster. */
  begin(): Promise<void>;
  play(): Promise<void>;
  pause(): void;
  next(): Promise<unknown>;
  back(): Promise<unknown>;
  seek(to: Mark, plays: boolean): Promise<void>;
  step(kind: StepKind, back: boolean): Promise<void>;
  do(command: Command): Promise<void>;
  /** As the reader. */
  crashLeader(): void;
  setSpeed(speed: Speed): void;
  /** The fragment that replays the moment shown. */
  link(): Promise<string>;
  picture(asked: PictureAsked): Promise<Blob>;
  close(): void;
}

export class Refused extends Error {
  readonly refusal: Refusal;

  constructor({ rule, ...figures }: { readonly rule: Refusal["rule"]; readonly [figure: string]: unknown }) {
    super(rule);
    this.refusal = { rule, figures };
  }
}
