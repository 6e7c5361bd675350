/**
 * Picks the notable events of a run: the few notes that change its course, numbered from the start.
 *
 * This is part of the trace reducer, so the events are the same after any replay or seek.
 */
import { type Micros, MS } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { TraceEvent } from "../../bus/events.ts";
import { timingOf } from "../../systems/contract/config.ts";
import { type Cluster, newestConf, quorumOf } from "../../trace/quorum.ts";
import { isFault, type MemberView, type Note, type QuorumView, type RunScene, latestScenes } from "../../trace/view.ts";
import type { RunConfig } from "../config.ts";

export interface SceneDetectorState {
  readonly scenes: readonly RunScene[];
  /** Keys of scenes already reported. They are not repeated until the next fault or election. */
  readonly reported: readonly string[];
}

type ClusterView = Cluster & { readonly members: readonly MemberView[] };

/** Notes that can become scenes, in addition to all faults and repairs. */
const SCENE_NOTES = new Set([
  ...["write", "read"].flatMap((call) => ["asked", "done", "refused", "unknown"].map((how) => `${call}-${how}`)),
  "became-leader",
  "stepped-down",
  "higher-term",
  "truncated",
  "snapshot-installed",
  "conf-joint",
  "conf-switched",
  "transfer-started",
  "transfer-done",
  "transfer-aborted",
]);
const CAMPAIGNS = new Set(["election-started", "pre-election-started"]);
const NO_QUORUM = "in vain";

const isBehind = ({ what, figures }: Note): boolean => what === "vote-refused" && figures["rule"] === "log-up-to-date";

export class SceneDetector {
  #scenes: RunScene[];
  readonly #isComplete: boolean;
  #reported: readonly string[];
  #candidates: Note[] = [];
  /** The number of the last scene that was taken. */
  #taken: number;
  /** Notes before this time belong to the warm-up and are ignored. */
  readonly #from: Micros;
  readonly #tick: Micros;
  readonly #cluster: () => ClusterView;

  constructor(
    { scenes, reported }: SceneDetectorState,
    config: RunConfig,
    cluster: () => ClusterView,
    isComplete = false,
  ) {
    this.#scenes = [...scenes];
    this.#isComplete = isComplete;
    this.#taken = this.count;
    this.#reported = reported;
    this.#from = config.lab?.warmUp ?? 0;
    this.#tick = timingOf(config).tick;
    this.#cluster = cluster;
  }

  get count(): number {
    return this.#scenes.at(-1)?.n ?? 0;
  }

  /** Called for every note; keeps those that may become scenes. */
  onNote(note: Note): void {
    if (isFault(note) || SCENE_NOTES.has(note.what) || CAMPAIGNS.has(note.what) || isBehind(note))
      this.addCandidate(note);
  }

  /** Adds a restart note, which otherwise only processes that recover a log would have. */
  onEvent({ id, at, process, event, incarnation }: TraceEvent): void {
    if (event.type === "booted" && incarnation > 1)
      this.addCandidate({ event: id, at, process, what: "restarted", means: "fault", figures: {} });
  }

  addCandidate(note: Note): void {
    if (note.at >= this.#from) this.#candidates.push(note);
  }

  /** Call after the event has updated the view, because a scene describes the cluster after its event. */
  settle(): void {
    if (this.#candidates.length === 0) return;
    for (const note of this.#candidates) this.#classify(note);
    this.#candidates = [];
  }

  #classify(note: Note): void {
    if (isFault(note)) return this.#onFault(note);
    if (CAMPAIGNS.has(note.what)) return this.#onCampaign(note);
    if (isBehind(note) && !this.#isFirstReport(`behind ${note.figures["for"]}`)) return;
    if (note.what === "higher-term" && !this.#isLeader(note.process)) return;
    if (note.what === "became-leader")
      this.#reported = this.#reported.filter((reported) => reported.startsWith(NO_QUORUM));
    this.#add(note);
  }

  #onFault(note: Note): void {
    const last = this.#scenes.at(-1);
    // A start is reported up to three times: by the machine, by the process and by log recovery.
    if (note.what === "restarted" && last?.process === note.process && /^(restarted|spawned)$/.test(last.what)) return;
    this.#reported = [];
    const isOfCluster = note.process === null || this.#cluster().members.some(({ id }) => id === note.process);
    this.#add(note, isOfCluster ? this.#quorum() : null);
  }

  /** A candidate without a quorum campaigns forever, so it is reported only once. */
  #onCampaign(note: Note): void {
    const quorum = this.#quorum(note.process);
    if (quorum !== null && quorum.together < quorum.needs) {
      if (this.#isFirstReport(`${NO_QUORUM} ${note.process}`)) this.#add({ ...note, what: "asks-in-vain" }, quorum);
    } else if (this.#isFirstReport(`${note.what} ${note.process}`)) {
      const waited = (Number(note.figures["ticks"] ?? 0) * this.#tick) / MS;
      this.#add({ ...note, figures: { ...note.figures, waited } }, quorum);
    } else if (this.#isFirstReport("again")) this.#add({ ...note, what: "asks-again" }, quorum);
  }

  /** Null where the servers hold no elections. */
  #quorum(around?: ProcessId | null): QuorumView | null {
    const cluster = this.#cluster();
    const hasVoters = cluster.members.some(({ conf }) => conf !== null);
    return hasVoters ? quorumOf(cluster, newestConf(cluster.members), around) : null;
  }

  #isLeader(who: ProcessId | null): boolean {
    return this.#cluster().members.some(({ id, role }) => id === who && role === "leader");
  }

  #isFirstReport(reported: string): boolean {
    if (this.#reported.includes(reported)) return false;
    this.#reported = [...this.#reported, reported];
    return true;
  }

  #add({ event, at, process, what, means, figures }: Note, quorum: QuorumView | null = null): void {
    this.#scenes.push({ event, at, process, what, means, figures, quorum, n: this.count + 1 });
    if (!this.#isComplete) this.#scenes = latestScenes(this.#scenes);
  }

  /** Returns the scenes added since the last call. */
  takeFresh(): readonly RunScene[] {
    const fresh = this.#scenes.slice(this.#scenes.findLastIndex(({ n }) => n <= this.#taken) + 1);
    this.#taken = this.count;
    return fresh;
  }

  state(): SceneDetectorState {
    return { scenes: [...this.#scenes], reported: this.#reported };
  }
}
