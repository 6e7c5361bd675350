/** The present moment of a run, as far as faults look at it: as a film of one picture, by which the facts of stories are judged. */
import type { Micros } from "../../base/units.ts";
import type { ProcessId } from "../../sim/command.ts";
import { Camera } from "../../story/camera.ts";
import { heardLeader } from "../../story/facts.ts";
import type { Film } from "../../story/film.ts";
import type { ClaimView, EtcdView, ProgramView } from "../../systems/etcd/view.ts";
import { applyById, applyPart } from "../../trace/part.ts";
import type { Delta, MemberView, Note, ViolationView } from "../../trace/view.ts";

export class Scene {
  at: Micros = 0;
  violation: ViolationView | null = null;
  /** Notes of locks that were lost. */
  readonly losses: Note[] = [];
  #members: ReadonlyMap<ProcessId, MemberView> = new Map();
  #cuts: readonly string[] = [];
  #etcd: EtcdView | null = null;
  #film: Film | null = null;

  look({ at, whole, members, gone, cuts, parts, violation, landmarks = [] }: Delta): void {
    this.at = at;
    this.violation ??= violation ?? null;
    this.#members = applyById(this.#members, members, gone, whole);
    this.#cuts = cuts ?? this.#cuts;
    if (parts?.etcd !== undefined) this.#etcd = applyPart(this.#etcd, parts.etcd, whole);
    this.losses.push(...landmarks.filter(({ what }) => what === "outside-lost" || what === "outside-dropped"));
    this.#film = null;
  }

  get members(): MemberView[] {
    return [...this.#members.values()];
  }

  get programs(): ProgramView[] {
    return [...(this.#etcd?.programs?.values() ?? [])];
  }

  get claims(): ClaimView[] {
    return [...(this.#etcd?.claims?.values() ?? [])].filter(({ state }) => state !== "over");
  }

  get leader(): ProcessId | null {
    return heardLeader(this.film, 0)?.id ?? null;
  }

  /** Its one instant is 0. Each claim is a program of it, since a real one may have many. */
  get film(): Film {
    this.#film ??= this.#shoot();
    return this.#film;
  }

  #shoot(): Film {
    const camera = new Camera(0);
    camera.look({ whole: true, at: 0, n: 0, members: this.members, cuts: this.#cuts });
    const { claims } = this;
    const changes = [...(this.#etcd?.keys.values() ?? [])].flatMap(({ id: key, changes: all }) =>
      all.slice(-1).map(({ type, revision, value, lease }) => ({ at: 0, key, type, revision, value, lease })),
    );
    return {
      ...camera.film(),
      endsAt: 0,
      own: [],
      leftOut: [],
      programs: claims.map((claim) => programOf(claim, claims)),
      line: claims.flatMap(({ id, state }) =>
        state === "lost" ? [{ at: 0, index: 0, term: 0, who: id as ProcessId, what: "expires" as const }] : [],
      ),
      store: { changes, lines: [], compactions: [], leases: [], way: [], told: [] },
    };
  }
}

function programOf(claim: ClaimView, claims: readonly ClaimView[]): Film["programs"][number] {
  const place = claims.filter(({ lock, state }) => lock === claim.lock && state !== "lost").indexOf(claim);
  const believes = claim.heldAt !== null;
  const rest = {
    liveness: "running",
    state: believes ? "working" : "waiting",
    token: null,
    step: null,
    lease: null,
  } as const;
  return {
    id: claim.id as ProcessId,
    shots: [[0, { ...rest, believes, place: place < 0 ? null : place }]],
    sees: null,
    knows: [[0, {}]],
    woken: [],
    wire: [],
  };
}
