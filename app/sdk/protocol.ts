/**
 * The messages between a host page and an embed. docs/reference/embed-api.md has an example of each. Changes within a
 * version are only additive. Times are simulated seconds since the story's start.
 */
import type { StageCommand } from "./command.ts";

export type { StageCommand };

export const VERSION = 1;

/**
 * Seconds, or a named position. `scene:3` and `step:3` both mean the third scene. `step:3+` is the outcome of the
 * reader's turn in that scene, which ends its chapter. Only a user's story that goes on after its last caption has `end`.
 */
export type Mark =
  number | "start" | "end" | "poster" | "overlap" | "verdict" | `${"scene" | "step"}:${number}${"" | "+"}`;

export interface Settings {
  /** Stored links and embeds may say "deserved" for "auto". */
  readonly speed?: 0.001 | 0.01 | 0.0333 | 0.1 | 1 | 10 | "max" | "auto" | "deserved";
  readonly theme?: "auto" | "light" | "dark";
  readonly lang?: string;
  readonly size?: "auto" | "talk";
  /** Whether `tick` is sent. */
  readonly ticks?: boolean;
  /** The slider's value. */
  readonly value?: number;
}

type Switch = boolean | 0 | 1 | "0" | "1";

/** The iframe's URL parameters, which are also the element's attributes. */
export interface Options extends Omit<Settings, "ticks"> {
  readonly story?: string;
  /** The name of a slider, which is shown instead of a story. */
  readonly control?: string;
  /** The id of one of the course's "Break it" challenges. `s` and `src` open an author's. */
  readonly challenge?: string;
  /** What follows `#s=` in a link. */
  readonly s?: string;
  /** The URL of a story file or run file, relative to the host page. The SDK fetches it. */
  readonly src?: string;
  readonly at?: Mark;
  readonly until?: Mark;
  readonly start?: "poster" | "still" | "visible" | "now";
  readonly show?: string;
  readonly act?: "all" | "play" | "none";
  /** `slide` makes the element fill its slide, and share the clicker with the deck. */
  readonly keys?: "host" | "own" | "slide";
  readonly sandbox?: "raft" | "etcd" | "locks";
  /** Shows a lock or a store together with the log, the members and their votes. */
  readonly stack?: Switch;
  /** Lets the reader type etcdctl commands. */
  readonly terminal?: Switch;
  /** False starts the etcd sandbox with an empty store. */
  readonly services?: Switch;
  readonly seed?: number;
  readonly members?: number;
  readonly timing?: "paper" | "wide" | "etcd";
  /** `paper` runs the Raft sandbox without CheckQuorum, and with the paper's timer rule. */
  readonly rules?: "check-quorum" | "paper";
}

export type Request =
  | { readonly type: "play" | "pause" | "next" | "back" | "link" }
  | { readonly type: "seek"; readonly to: Mark; readonly play?: boolean }
  | {
      readonly type: "step";
      readonly kind?: "event" | "message" | "role" | "lock" | `step:${string}`;
      readonly back?: boolean;
    }
  | {
      readonly type: "open";
      readonly story?: string;
      readonly control?: string;
      readonly challenge?: string;
      readonly s?: string;
      readonly file?: Blob;
    }
  | ({ readonly type: "set" } & Settings)
  | { readonly type: "do"; readonly command: StageCommand }
  | { readonly type: "run"; readonly text: string; readonly terminal?: number }
  | { readonly type: "picture"; readonly as: "svg" | "png"; readonly width?: number };

/** The host's first message to a frame that has `src`. The frame's own policy forbids all requests. */
export interface FetchedFile {
  readonly type: "file";
  readonly url: string;
  /** The HTTP status, or 0 if the request failed. */
  readonly status: number;
  readonly file?: Blob;
}

/**
 * The path of a script that the frame could not load, relative to its page. It arrives on the second port of `hello`,
 * with a port for the reply, which is a `FetchedFile`.
 */
export type BlockRequest = string;

/** Included in every event and every `done` reply. */
export interface Position {
  readonly at: number;
  /** The number of the last trace event. Null in a precomputed replay. */
  readonly event: number | null;
  /** The scene, from 1; 0 in a run without scenes. */
  readonly step: number;
  readonly playing: boolean;
}

export interface Refusal {
  /** A protocol error, or an engine refusal such as `no-leader` or `already-down`. */
  readonly rule: string;
  readonly figures: Readonly<Record<string, unknown>>;
}

export interface StageEventMap {
  readonly ready: {
    readonly version: number;
    readonly title: string;
    /** Where `next` stops, in order. */
    readonly steps: readonly Mark[];
    readonly marks: readonly Mark[];
    readonly endsAt: number | null;
    /** A challenge waits for its player, so a host should not start it. */
    readonly isChallenge?: boolean;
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
  /** Sent when the slider's run is on screen. */
  readonly control: {
    readonly name: string;
    readonly value: number;
    readonly values: readonly number[];
    readonly tone: "good" | "warn" | "bad";
    readonly says: string;
  };
  readonly verdict: { readonly says: string };
  readonly acted: { readonly command: StageCommand; readonly by: "reader" | "host" };
  readonly height: { readonly px: number };
  readonly key: { readonly key: string; readonly keyCode: number };
  /** The reader asked for the full page, which a sandboxed frame cannot open. */
  readonly page: { readonly address: string };
  readonly tick: object;
  readonly failed: { readonly why: string };
  /** The frame is being reloaded or removed. Its port will not answer any more. */
  readonly unloaded: object;
}

export type StageEvent = {
  [Type in keyof StageEventMap]: { readonly type: Type } & StageEventMap[Type];
}[keyof StageEventMap];
export type EventOf<Type extends keyof StageEventMap> = { readonly type: Type } & StageEventMap[Type] & Position;

export type Answer = { readonly id: number | string | null } & (
  | ({ readonly type: "done"; readonly value?: string | Blob } & Position)
  | ({ readonly type: "refused"; readonly message?: string } & Refusal)
);
