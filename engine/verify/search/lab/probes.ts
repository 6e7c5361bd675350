/**
 * The search's setups have fixed arrivals, which miss a mistake that needs a rival at one exact moment. A probe is a
 * small run whose arrivals are timed around one request of the holder. Probes are the first jobs of a search.
 */
import { present } from "../../../base/assert.ts";
import { type Micros, MS, SECOND } from "../../../base/units.ts";
import { clientIds, type LabClientSpec, type LabConfig, paramsOf } from "../../../labs/config.ts";
import { timeLimitsOf } from "../../../labs/time-limits.ts";
import { hasTrials } from "../../../labs/own/driver.ts";
import type { LockParams } from "../../../labs/program.ts";
import type { RunSpec } from "../../../run/config.ts";
import type { SystemRegistry } from "../../../run/registry.ts";
import { rulesOf } from "../own/kinds/index.ts";
import { LabExecution } from "./execution.ts";
import { programOfClient } from "./plan.ts";
import { contendersOf, isRenewing, withLab } from "./setups.ts";
import { type LabTiming, RECOVERY, timingOf } from "./timing.ts";
import type { LabFault, LabTrialResult, MistakeKind } from "../lab-types.ts";
import type { Visit } from "./visits.ts";
import { refusalOf } from "../report-card.ts";

/** A rival that is still retrying after this long is taken to retry for ever. */
const PATIENCE: Micros = 60 * SECOND;

/** A drafted client waits before its first call. A rival that starts this much later connects before an outage, and calls during it. */
const HEAD_START: Micros = 100 * MS;

/** The trials that need no fault, each with the mistakes that it can show. */
const TRIAL_MISTAKES: ReadonlyMap<NonNullable<LockParams["trial"]>, readonly MistakeKind[]> = new Map([
  ["two-calls", ["shared-in-process", "deletes-other"]],
  ["work-throws", ["never-released"]],
]);

export interface Probe {
  readonly spec: RunSpec;
  readonly fault: LabFault;
}

/** A request of a holder that is alone, with the shortest work that reaches it. */
interface Site {
  readonly visit: Visit;
  readonly holder: LabClientSpec;
  /** From the holder's start. */
  readonly time: Micros;
  readonly isAcquiring: boolean;
}

type FaultShape = Pick<LabFault, "kind"> & Partial<LabFault>;

export class Probes {
  /** The runs without faults. */
  readonly baselines: LabTrialResult[] = [];
  readonly all: readonly Probe[];
  readonly #registry: SystemRegistry;
  readonly #spec: RunSpec;
  readonly #lab: LabConfig;
  readonly #model: number;
  readonly #timing: LabTiming;
  readonly #work: Micros;
  readonly #ttl: Micros;
  /** How long a client takes to enter its section when the lock is free. */
  #entry: Micros = 0;
  /** A lone client's first wait inside its section. */
  #firstInside: Visit | undefined;

  constructor(registry: SystemRegistry, spec: RunSpec, lab: LabConfig) {
    this.#registry = registry;
    this.#spec = spec;
    this.#lab = lab;
    this.#model = clientIds(lab).indexOf(present(contendersOf(lab)[0], "a contender"));
    this.#timing = timingOf(lab);
    this.#work = paramsOf(lab, this.#model).work;
    this.#ttl = paramsOf(lab, this.#model).ttl;
    const sites = this.#runAlone();
    this.#runTogether();
    const offersTrials = hasTrials(lab.source?.text ?? "");
    if (offersTrials) this.#runTrials();
    // Calls that already fail side by side share their owner, which is all that a slow call could show.
    const triesSlowCall = offersTrials && rulesOf(lab).hasTtl && !this.baselines.some(isOfTwoCalls);
    // The release is the likeliest place for a mistake, so takeovers begin at the last request.
    this.all = [
      ...sites.toReversed().flatMap((site) => this.#takeovers(site)),
      ...sites.flatMap((site) => this.#races(site)),
      // The usual setups find a stuck lock through its waiters, but a user's clients may give up instead of waiting.
      ...(lab.source === undefined ? [] : sites.flatMap((site) => this.#abandonments(site))),
      ...(rulesOf(lab).hasTtl ? [] : this.#silences(sites)),
      ...(triesSlowCall ? this.#slowCalls() : []),
    ];
  }

  run({ spec, fault }: Probe): LabTrialResult {
    const result = this.#open(spec).run([fault]);
    const failsAnyway =
      result.status === "failed"
        ? this.#open(spec)
            .run([])
            .failures.map(({ kind }) => kind)
        : [];
    return failsAnyway.length === 0 ? result : { ...result, failsAnyway };
  }

  /** Only a long hold reaches a renewal. */
  #runAlone(): Site[] {
    const { warmUp } = this.#lab;
    const sites = new Map<string, Site>();
    const lengths = [this.#work, ...(isRenewing(this.#lab, this.#model) ? [this.#ttl + this.#timing.medium] : [])];
    for (const holder of lengths.map((length) => this.#client(0, length))) {
      const alone = this.#open(this.#specOf([holder]), true);
      this.baselines.push(alone.run([]));
      const visits = alone.recorder?.visits ?? [];
      const inside = visits.find(({ believes }) => believes);
      this.#firstInside ??= inside;
      this.#entry = (inside?.at ?? warmUp) - warmUp;
      for (const visit of visits) {
        const time = visit.at - warmUp;
        const isAcquiring = time < this.#entry;
        // A library's acquisition, renewal and release can share a line and a command.
        const key = `${visit.step} ${visit.believes} ${isAcquiring}`;
        if (visit.request !== null && !sites.has(key)) sites.set(key, { visit, holder, time, isAcquiring });
      }
    }
    return [...sites.values()];
  }

  #runTogether(): void {
    const entry = this.#entry;
    const work = this.#work;
    const first = this.#client(0);
    const simultaneous = this.#specOf([first, first]);
    const specs = [
      simultaneous,
      { ...simultaneous, seed: (simultaneous.seed ^ 3) >>> 0 },
      // A third client arrives after the second has been refused.
      this.#specOf([first, this.#client(entry + work / 4), this.#client(entry + work / 2)]),
      // A rival runs out of retries.
      this.#specOf([this.#client(0, Math.min(0.8 * this.#ttl, PATIENCE)), this.#client(entry)]),
      ...(work > this.#ttl ? [this.#specOf([first, this.#client((this.#ttl + work) / 2)])] : []),
    ];
    // One rival waits for the whole of a long hold. Another comes at its end, in case the first has given up.
    const { longHold } = rulesOf(this.#lab);
    if (longHold !== undefined && isRenewing(this.#lab, this.#model))
      specs.push(this.#specOf([this.#client(0, longHold), this.#client(entry), this.#client(longHold - 2 * SECOND)]));
    this.baselines.push(...specs.map((spec) => this.#open(spec).run([])));
  }

  /** The other rules take a process for one holder that does not fail, so a trial counts only for its own mistake. */
  #runTrials(): void {
    const client = this.#client(0);
    for (const [trial, kinds] of TRIAL_MISTAKES) {
      const run = this.#open(this.#specOf([{ ...client, params: { ...client.params, trial } }])).run([]);
      if (refusalOf(run) !== undefined || kinds.some((kind) => kind === run.diagnosis?.mistake?.kind))
        this.baselines.push(run);
    }
  }

  /** The lock expires, and a second call of the process takes it. This too counts only for its own mistake. */
  #slowCalls(): Probe[] {
    const visit = this.#firstInside;
    if (visit === undefined) return [];
    const client = this.#client(0);
    const holder = { ...client, params: { ...client.params, trial: "slow-call" as const } };
    const probe = this.#probe({ visit, holder }, [], { kind: "pause", duration: this.#timing.medium });
    const run = this.#open(probe.spec).run([probe.fault]);
    return run.diagnosis?.mistake?.cause === "shared-token" ? [probe] : [];
  }

  /** The lock expires, and the holder goes on while a rival is at work. A third client shows what that did to the lock. */
  #takeovers(site: Site): Probe[] {
    const { visit, time, isAcquiring } = site;
    const { medium } = this.#timing;
    const duration = Math.round(medium + this.#entry + this.#work / 3);
    const rivals = [time + medium, time + duration + this.#work / 4];
    const beforeReply = (visit.leftAt ?? visit.at + 1) - visit.at - 1;
    const others: FaultShape[] = isAcquiring
      ? [{ kind: "pause", after: beforeReply }]
      : isToResource(visit)
        ? []
        : [{ kind: "partition" }, { kind: "delayed-request", request: visit.request ?? "" }];
    return [{ kind: "pause" } as const, ...others].map((fault) => this.#probe(site, rivals, { ...fault, duration }));
  }

  /** A rival gets in between this request and the one before it. */
  #races(site: Site): Probe[] {
    const duration = Math.round(this.#entry + this.#work / 2);
    return site.isAcquiring ? [this.#probe(site, [site.time], { kind: "pause", duration })] : [];
  }

  /** The holder's request fails. A client that arrives long afterwards must get the lock. */
  #abandonments(site: Site): Probe[] {
    const { visit, holder, time, isAcquiring } = site;
    const late = time + this.#lab.params.rounds * (holder.params?.work ?? 0) + this.#timing.long + this.#ttl + SECOND;
    // This is long enough for a client library to stop retrying.
    const outage = { kind: "leader-crash", target: "leader", duration: RECOVERY } as const;
    return [
      ...(visit.awaitsReply ? [this.#probe(site, [late], { kind: "lost-reply", request: visit.request ?? "" })] : []),
      ...(isToResource(visit) ? [] : [this.#probe(site, [late], { kind: "crash" })]),
      ...(isAcquiring ? [this.#probe(site, [time], outage)] : []),
      ...(isAcquiring && time > 2 * HEAD_START ? [this.#probe(site, [HEAD_START], outage)] : []),
    ];
  }

  /** The holder falls silent for ever with its connection open, and a client arrives long afterwards. */
  #silences(sites: readonly Site[]): Probe[] {
    const site = sites.find(({ isAcquiring }) => !isAcquiring);
    if (site === undefined) return [];
    const late = site.time + this.#work + 2 * this.#timing.long;
    return (["pause", "partition"] as const).map((kind) => this.#probe(site, [late], { kind }));
  }

  #probe(
    { visit: { client, step, nth }, holder }: Pick<Site, "visit" | "holder">,
    arrivals: readonly Micros[],
    shape: FaultShape,
  ): Probe {
    const spec = this.#specOf([holder, ...arrivals.map((start) => this.#client(start))]);
    const program = programOfClient(spec.config.lab, client);
    return { spec, fault: { client, target: "client", program, step, nth, after: 0, duration: null, ...shape } };
  }

  #client(start: Micros, length = this.#work): LabClientSpec {
    const model = this.#lab.clients[this.#model];
    const work = this.#lab.source?.hasFixedWork
      ? this.#work
      : Math.min(timeLimitsOf(this.#lab).work, Math.round(length));
    return { ...model, startAt: Math.round(start), params: { ...model?.params, work } };
  }

  #specOf(clients: readonly LabClientSpec[]): ReturnType<typeof withLab> {
    return withLab(this.#spec, {
      ...this.#lab,
      clients: clients.filter(({ startAt }) => startAt <= timeLimitsOf(this.#lab).startAt),
    });
  }

  #open(spec: RunSpec, recordsVisits = false): LabExecution {
    return new LabExecution(this.#registry, spec, { setup: "probe", recordsVisits });
  }
}

const isOfTwoCalls = ({ trial }: LabTrialResult): boolean =>
  trial.spec.config.lab?.clients[0]?.params?.trial === "two-calls";

const isToResource = ({ request }: Visit): boolean => request?.startsWith("resource") === true;
