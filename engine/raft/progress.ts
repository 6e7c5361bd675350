/**
 * A leader's replication state and flow control for one member (Figure 2 nextIndex and matchIndex; etcd
 * tracker.Progress and tracker.Inflights).
 *
 * - probe: the match index is unknown, so the leader sends one append and waits.
 * - replicate: appends are pipelined up to the flow-control window, and `next` advances as they are sent.
 * - snapshot: the entries that the member needs were compacted, so appends wait until a snapshot arrives.
 */
import { removeAll } from "../base/lists.ts";
import type { ProgressState, ProgressView } from "./events.ts";
import type { LogIndex, NodeId } from "./types.ts";

/** The appends in flight: the last index and size of each, oldest at `head`. */
interface Window {
  readonly maxMessages: number;
  readonly maxBytes: number;
  ends: LogIndex[];
  sizes: number[];
  head: number;
  bytes: number;
}

export interface Progress {
  readonly id: NodeId;
  state: ProgressState;
  match: LogIndex;
  next: LogIndex;
  /** The highest commit index sent to the member. A higher one justifies an empty append. */
  sentCommit: LogIndex;
  /** Sending is paused, because a probe is in flight or the window is full. */
  paused: boolean;
  pendingSnapshot: LogIndex;
  active: boolean;
  learner: boolean;
  readonly window: Window;
}

/** Infinity stands for no limit. */
export interface WindowLimits {
  readonly maxInflightMessages: number;
  readonly maxInflightBytes: number;
}

/** Progress for a new member. It starts as active, so that it has one CheckQuorum interval to respond. */
export function newProgress(id: NodeId, next: LogIndex, limits: WindowLimits): Progress {
  return {
    id,
    state: "probe",
    match: 0,
    next,
    sentCommit: 0,
    paused: false,
    pendingSnapshot: 0,
    active: true,
    learner: false,
    window: {
      maxMessages: limits.maxInflightMessages,
      maxBytes: limits.maxInflightBytes,
      ends: [],
      sizes: [],
      head: 0,
      bytes: 0,
    },
  };
}

/** Resets the progress on a role change, except for the learner flag. */
export function resetProgress(progress: Progress, match: LogIndex, next: LogIndex): void {
  enterState(progress, "probe");
  progress.match = match;
  progress.next = next;
  progress.sentCommit = 0;
  progress.active = false;
}

export function inflightCount(progress: Progress): number {
  return progress.window.ends.length - progress.window.head;
}

/** As in etcd, the last append may exceed the byte limit if it started below it. */
export function windowFull(progress: Progress): boolean {
  const window = progress.window;
  return window.ends.length - window.head >= window.maxMessages || window.bytes >= window.maxBytes;
}

export function isPaused(progress: Progress): boolean {
  return progress.paused || progress.state === "snapshot";
}

export function viewOf(progress: Progress): ProgressView {
  return {
    state: progress.state,
    match: progress.match,
    next: progress.next,
    learner: progress.learner,
    paused: isPaused(progress),
    pendingSnapshot: progress.pendingSnapshot,
    active: progress.active,
    inflight: inflightCount(progress),
    full: windowFull(progress),
  };
}

/** After a snapshot, probing resumes after the snapshot's index or the match index, whichever is higher. */
export function becomeProbe(progress: Progress): void {
  const pending = progress.state === "snapshot" ? progress.pendingSnapshot : 0;
  enterState(progress, "probe");
  progress.next = Math.max(progress.match, pending) + 1;
  capSentCommit(progress);
}

export function becomeReplicate(progress: Progress): void {
  enterState(progress, "replicate");
  progress.next = progress.match + 1;
}

export function becomeSnapshot(progress: Progress, index: LogIndex): void {
  enterState(progress, "snapshot");
  progress.pendingSnapshot = index;
  progress.next = index + 1;
  progress.sentCommit = index;
}

/** Records a sent append. An empty one does not use the window or pause a probe. */
export function noteSent(progress: Progress, entries: number, bytes: number): void {
  if (progress.state === "probe") {
    if (entries > 0) progress.paused = true;
    return;
  }
  if (entries > 0) {
    progress.next += entries;
    progress.window.ends.push(progress.next - 1);
    progress.window.sizes.push(bytes);
    progress.window.bytes += bytes;
  }
  progress.paused = windowFull(progress);
}

/** Advances the match index to `index` (Figure 2). Returns false if it was already there. */
export function noteMatch(progress: Progress, index: LogIndex): boolean {
  if (index <= progress.match) return false;
  progress.match = index;
  progress.next = Math.max(progress.next, index + 1);
  progress.paused = false;
  return true;
}

/** Frees the window slots of appends up to `index`. */
export function freeInflight(progress: Progress, index: LogIndex): void {
  const window = progress.window;
  while (window.head < window.ends.length && (window.ends[window.head] ?? 0) <= index) {
    window.bytes -= window.sizes[window.head] ?? 0;
    window.head += 1;
  }
  if (window.head === window.ends.length) {
    if (window.head > 0) emptyWindow(window);
  } else if (window.head > 64 && window.head * 2 > window.ends.length) {
    window.ends.splice(0, window.head);
    window.sizes.splice(0, window.head);
    window.head = 0;
  }
}

/**
 * Lowers the next index after a rejection, using the follower's hint (§5.3). Returns false for a stale rejection: one
 * at or below the match index, or for an earlier probe.
 */
export function noteRefused(progress: Progress, refused: LogIndex, mayMatch: LogIndex): boolean {
  if (progress.state === "replicate") {
    if (refused <= progress.match) return false;
    progress.next = progress.match + 1;
  } else {
    if (progress.next - 1 !== refused) return false;
    progress.next = Math.max(Math.min(refused, mayMatch + 1), progress.match + 1);
    progress.paused = false;
  }
  capSentCommit(progress);
  return true;
}

/** Whether sending `commit` could advance the member's commit index. */
export function canBumpCommit(progress: Progress, commit: LogIndex): boolean {
  return commit > progress.sentCommit && progress.sentCommit < progress.next - 1;
}

function capSentCommit(progress: Progress): void {
  progress.sentCommit = Math.min(progress.sentCommit, progress.next - 1);
}

function enterState(progress: Progress, state: ProgressState): void {
  progress.state = state;
  progress.paused = false;
  progress.pendingSnapshot = 0;
  if (progress.window.ends.length > 0) emptyWindow(progress.window);
}

function emptyWindow(window: Window): void {
  removeAll(window.ends);
  removeAll(window.sizes);
  window.head = 0;
  window.bytes = 0;
}

/** Copies the progress, omitting acknowledged window slots. */
export function copyOfProgress(progress: Progress): Progress {
  const { window } = progress;
  const [ends, sizes] = [window.ends.slice(window.head), window.sizes.slice(window.head)];
  return { ...progress, window: { ...window, ends, sizes, head: 0 } };
}
