/**
 * Builds each `Ready` and handles the host's completion reports (etcd RawNode's Ready and Advance, or MsgStorageAppend
 * and MsgStorageApply with asynchronous storage).
 */
import { assert } from "../base/assert.ts";
import type { Completion, Persist, ReadState, Ready, Sendable, WriteReport } from "./interface.ts";
import { NO_ENTRIES } from "./log.ts";
import { appliedTo } from "./membership.ts";
import { entriesBytes, payloadBytes } from "./size.ts";
import { emit, type PeerState } from "./state.ts";
import { receive } from "./step.ts";
import type { Ack, HardState, LogEntry } from "./types.ts";

const NO_MESSAGES: Sendable[] = [];
const NO_ACKS: Ack[] = [];
const NO_READS: readonly ReadState[] = [];

function hardStateChanged({ prevHardState: prev, term, vote, log }: PeerState): boolean {
  return prev.commit !== log.commit || prev.term !== term || prev.vote !== vote;
}

export function hasReady(peer: PeerState): boolean {
  const { log } = peer;
  return (
    peer.send.length > 0 ||
    peer.acks.length > 0 ||
    log.hasNextUnstable ||
    hardStateChanged(peer) ||
    peer.prevRole !== peer.role ||
    peer.prevLeader !== peer.leader ||
    log.hasNextToApply(!peer.constants.asyncStorage) ||
    log.hasNextSnapshot ||
    peer.readStates.length > 0
  );
}

/** Collects all pending work and marks it as in progress, so that it is returned only once. */
export function takeReady(peer: PeerState): Ready | null {
  const soft =
    peer.prevRole === peer.role && peer.prevLeader === peer.leader ? null : { leader: peer.leader, role: peer.role };
  if (soft !== null) {
    peer.prevRole = soft.role;
    peer.prevLeader = soft.leader;
  }
  const persist = takePersist(peer);
  const apply = takeApply(peer);
  const send = peer.send.length === 0 ? NO_MESSAGES : peer.send;
  peer.send = NO_MESSAGES;
  const readStates = peer.readStates.length === 0 ? NO_READS : peer.readStates;
  if (readStates !== NO_READS) peer.readStates = [];
  if (soft === null && persist === null && send === NO_MESSAGES && apply === NO_ENTRIES && readStates === NO_READS)
    return null;
  return { soft, persist, send, apply, readStates };
}

function takePersist(peer: PeerState): Persist | null {
  const { log, acks } = peer;
  let hardState: HardState | null = null;
  let mustSync = log.hasNextUnstable;
  if (hardStateChanged(peer)) {
    const prev = peer.prevHardState;
    hardState = { term: peer.term, vote: peer.vote, commit: log.commit };
    mustSync ||= prev.term !== hardState.term || prev.vote !== hardState.vote;
    peer.prevHardState = hardState;
  }
  const snapshot = log.takeSnapshot();
  const nothing = hardState === null && snapshot === null && acks.length === 0 && !log.hasNextUnstable;
  // A synchronous host must also report unstable entries that an earlier report could not mark as stable.
  if (nothing && (peer.constants.asyncStorage || !log.hasUnstable)) return null;
  const written: WriteReport | null =
    log.hasUnstable || snapshot !== null
      ? { term: peer.term, last: log.hasUnstable ? log.last() : null, snapshot }
      : null;
  const entries = log.takeUnstable();
  peer.acks = NO_ACKS;
  return { hardState, entries, snapshot, mustSync, then: acks.length > 0 ? acks : NO_ACKS, written };
}

/** With asynchronous storage, only durable entries are applied, because an apply could overtake the write. */
function takeApply(peer: PeerState): readonly LogEntry[] {
  return peer.log.takeToApply(!peer.constants.asyncStorage);
}

export function advance(peer: PeerState, done: Completion): void {
  if (done.type === "applied") {
    const last = done.entries.at(-1);
    if (last === undefined) return;
    // Sizes are summed only for the counters that are in use, because each sum is a pass over the entries.
    appliedTo(peer, last.index, peer.log.applyingBytes > 0 ? entriesBytes(done.entries) : 0);
    if (peer.uncommittedBytes > 0)
      peer.uncommittedBytes = Math.max(0, peer.uncommittedBytes - payloadBytes(done.entries));
    return;
  }
  for (const ack of done.then) if (ack.to === peer.id) receive(peer, ack);
  if (done.written !== null) handleWritten(peer, done.written);
}

/**
 * Handles a completed write. If the term has changed since it began, its entries may have been replaced, so they are
 * left for a later report (etcd MsgStorageAppendResp). A snapshot is committed state and is always accepted.
 */
function handleWritten(peer: PeerState, written: WriteReport): void {
  assert(written.term <= peer.term, "a write report has a future term");
  if (written.last !== null) {
    if (written.term < peer.term)
      emit(peer, {
        type: "write-of-lower-term",
        term: peer.term,
        why: { rule: "lower-term", theirs: written.term, ours: peer.term },
      });
    else peer.log.stableTo(written.last);
  }
  if (written.snapshot === null) return;
  peer.log.snapshotStable(written.snapshot.last.index);
  appliedTo(peer, written.snapshot.last.index, 0);
}
