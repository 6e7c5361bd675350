/**
 * What a host page and a frame say to each other; docs/reference/embed-api.md has an example of each. Within a version
 * things are only added. Times are seconds of the story.
 */
import type { Command } from "./command.ts";

export type { Command };

export const VERSION = 1;

/** Seconds, or a name. `step:3+` is what comes of the reader's turn with which scene 3 ends its chapter. */
export type Mark = number | "start" | "poster" | "overlap" | "verdict" | `step:${number}${"" | "+"}`;

export interface Settings {
  /** "deserved" is an older name for "auto". */
  readonly speed?: 0.001 | 0.01 | 0.0333 | 0.1 | 1 | 10 | "max" | "auto" | "deserved";
  readonly theme?: "auto" | "light" | "dark";
  readonly lang?: string;
  readonly size?: "auto" | "talk";
  /** Whether `tick` is sent. */
  readonly ticks?: boolean;
}

/** The parameters of a frame's address, which are also the element's attributes. */
export interface Options extends Omit<Settings, "ticks"> {
  readonly story?: string;
  /** What follows `#s=` in a link. */
  readonly s?: string;
  readonly at?: Mark;
  readonly until?: Mark;
  readonly start?: "poster" | "still" | "visible" | "now";
  readonly show?: string;
  readonly act?: "all" | "play" | "none";
  readonly keys?: "host" | "own";
  readonly sandbox?: "raft" | "etcd" | "locks";
  readonly seed?: number;
  readonly members?: number;
  readonly timing?: "paper" | "wide" | "etcd";
}

export type Request =
  | { readonly type: "play" | "pause" | "next" | "back" | "link" }
  | { readonly type: "seek"; readonly to: Mark; readonly play?: boolean }
  | {
      readonly type: "step";
      readonly kind?: "event" | "message" | "role" | "lock" | `step:${string}`;
      readonly back?: boolean;
    }
  | { readonly type: "open"; readonly story?: string; readonly s?: string }
  | ({ readonly type: "set" } & Settings)
  | { readonly type: "do"; readonly command: Command }
  | { readonly type: "picture"; readonly as: "svg" | "png"; readonly width?: number };

/** Every event and every `done` has it. */
export interface Position {
  readonly at: number;
  /** The number of the trace's last event; null where no engine runs, as in a story's film. */
  readonly event: number | null;
  /** The scene, from 1; 0 in a run without scenes. */
  readonly step: number;
  readonly playing: boolean;
}

export interface Refusal {
  /** The protocol's, or the engine's own: `no-leader`, `already-down`. */
  readonly rule: string;
  readonly figures: Readonly<Record<string, unknown>>;
}

export interface Events {
  readonly ready: {
    readonly version: number;
    readonly title: string;
    /** Where `next` stops, in order. */
    readonly steps: readonly Mark[];
    readonly marks: readonly Mark[];
    readonly endsAt: number | null;
  };
  readonly title: { readonly title: string };
  readonly playing: object;
  readonly paused: { readonly why: "asked" | "scene" | "turn" | "end" | "until" | "rule" | "hidden" | "crowded" };
  readonly step: { readonly n: number; readonly of: number; readonly title: string; readonly caption: string };
  readonly leader: { readonly id: string | null; readonly term: number | null };
  readonly lock: { readonly holds: string | null; readonly believes: readonly string[] };
  readonly overlap: { readonly who: readonly string[] };
  readonly committed: { readonly index: number; readonly value: string | null };
  readonly "rule-broken": { readonly rule: string; readonly why: string };
  readonly verdict: { readonly says: string };
  readonly acted: { readonly command: Command; readonly by: "reader" | "host" };
  readonly height: { readonly px: number };
  readonly key: { readonly key: string; readonly keyCode: number };
  /** The reader wants the whole page, which a sandboxed frame cannot open. */
  readonly page: { readonly address: string };
  readonly tick: object;
  readonly failed: { readonly why: string };
  /** The frame is being reloaded or removed. Its port will not answer any more. */
  readonly unloaded: object;
}

export type News = { [Type in keyof Events]: { readonly type: Type } & Events[Type] }[keyof Events];
export type EventOf<Type extends keyof Events> = { readonly type: Type } & Events[Type] & Position;

export type Answer = { readonly id: number | string | null } & (
  | ({ readonly type: "done"; readonly value?: string | Blob } & Position)
  | ({ readonly type: "refused" } & Refusal)
);
