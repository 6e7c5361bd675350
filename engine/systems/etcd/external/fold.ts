/** Turns the external clients and their locks into the page's view and notes. */
import type { Micros } from "../../../base/units.ts";
import type { TraceEvent } from "../../../sim/events.ts";
import { TrackedMap } from "../../../trace/tracked-map.ts";
import type { NoteContent } from "../../../trace/view.ts";
import { notesOf } from "../../contract/fold.ts";
import { leaseHex } from "../core/api/ids.ts";
import { withoutService } from "../core/api/methods.ts";
import type { EtcdEvent } from "../core/events.ts";
import { ETCD_NOTES } from "../notes.ts";
import { setBounded, slotOf } from "./calls.ts";
import type { LockEvent } from "./claims.ts";
import { LockTracker, type TrackerState } from "./tracker.ts";
import type { ClaimView } from "./view.ts";

const note = notesOf(ETCD_NOTES);
const FINISHED_SHOWN = 100;
const COUNTS_SHOWN = 60;
const LEASES_KEPT = 300;

export interface ExternalState {
  readonly tracker: TrackerState;
  readonly claims: readonly ClaimView[];
  readonly counts: ReadonlyMap<string, ClaimView["counts"]>;
  readonly notes: readonly NoteContent[];
}

export class ExternalFold {
  readonly #tracker: LockTracker;
  readonly #claims: TrackedMap<string, ClaimView>;
  /** By lease, in hexadecimal. */
  readonly #counts: Map<string, ClaimView["counts"]>;
  /** An event has at most one note, but one entry can end several locks. The others go to the following events. */
  readonly #notes: NoteContent[];

  constructor(state: ExternalState | undefined) {
    this.#tracker = new LockTracker((event) => this.#onLockEvent(event), state?.tracker);
    this.#claims = new TrackedMap(state?.claims);
    this.#counts = new Map(state?.counts);
    this.#notes = [...(state?.notes ?? [])];
  }

  get tables() {
    return { programs: this.#tracker.programs.kept, claims: this.#claims };
  }

  add(traced: TraceEvent): void {
    const { process, at, event } = traced;
    if (event.type === "etcd-lease-counted") return this.#onLeaseExpirySet(event, at);
    if (
      event.type === "outside-delayed" ||
      event.type === "outside-delivered" ||
      event.type === "outside-reply-dropped"
    ) {
      const name = (process === null ? undefined : this.#tracker.programs.kept.get(process)?.name) ?? "";
      const content = note(event.type, { name, method: withoutService(event.method) });
      return void this.#notes.push(event.type === "outside-reply-dropped" ? { ...content, landmark: true } : content);
    }
    if (event.type !== "outside-opened" || process === null) return this.#tracker.add(traced);
    const { kept } = this.#tracker.programs;
    const before = kept.get(process)?.name;
    this.#tracker.add(traced);
    const name = kept.get(process)?.name ?? event.name;
    if (name !== before) this.#notes.push(note("outside-came", { name }));
  }

  takeNote(): NoteContent | null {
    return this.#notes.shift() ?? null;
  }

  state(): ExternalState {
    const counts = new Map(this.#counts);
    return { tracker: this.#tracker.state(), claims: this.#claims.all(), counts, notes: [...this.#notes] };
  }

  #onLockEvent(event: LockEvent): void {
    const { id, client, name, lock, state, isStuck, ending, askedAt, heldAt, goneAt, finishedAt } = event.claim;
    // A write that takes another client's lock already has that note, whose mark it would cover on the timeline.
    if (event.type === "write" && this.#notes.some(({ what }) => /^outside-(?:deleted|overwritten)$/.test(what)))
      return;
    const before = this.#claims.get(id);
    const wroteAt = before?.wroteAt ?? (event.type === "write" ? event.at : null);
    const content = event.type === "write" && (before?.wroteAt ?? null) !== null ? null : noteOf(event);
    if (content !== null) this.#notes.push(content);
    const lease = leaseHex(event.claim.lease);
    const counts = before?.counts ?? this.#counts.get(lease) ?? [];
    const times = { askedAt, heldAt, goneAt, finishedAt, wroteAt };
    this.#claims.put({ id, client: slotOf(client), name, lock, lease, state, isStuck, ending, ...times, counts });
    if (state !== "finished") return;
    const finished = this.#claims.all().filter((claim) => claim.state === "finished");
    for (const claim of finished.slice(0, -FINISHED_SHOWN)) this.#claims.remove(claim.id);
  }

  #onLeaseExpirySet(
    { lease, expiresIn, by }: Extract<EtcdEvent, { readonly type: "etcd-lease-counted" }>,
    at: Micros,
  ): void {
    const id = leaseHex(lease);
    const count = { at, left: expiresIn, renewed: by === "keep-alive" };
    const counts = [...(this.#counts.get(id) ?? []), count].slice(-COUNTS_SHOWN);
    setBounded(this.#counts, id, counts, LEASES_KEPT);
    for (const claim of this.#claims.values())
      if (claim.lease === id && claim.goneAt === null) this.#claims.put({ ...claim, counts });
  }
}

function noteOf({ type, claim: { name, lock, heldAt }, by = "", key = "" }: LockEvent): NoteContent | null {
  const landmark = (content: NoteContent): NoteContent => ({ ...content, landmark: true });
  switch (type) {
    case "waits":
    case "changed":
      return null;
    case "acquired":
      return note("outside-holds", { name, lock });
    case "released":
      return heldAt === null ? null : note("outside-over", { name, lock });
    case "let-go":
      return heldAt === null ? null : note("outside-let-go", { name, lock });
    case "expired":
      return landmark(note(heldAt === null ? "outside-dropped" : "outside-lost", { name, lock }));
    default:
      return landmark(note(`outside-${type}`, { name, lock, by, key }));
  }
}
