/** Some locks have no picture. Under seeded random faults, their close-up and their timelines must be true. */
import { beforeAll, expect, it } from "vitest";
import { HIDDEN } from "../../../app/views/picture/scene.ts";
import { loadLang } from "../../../app/i18n/language.ts";
import { DECLARED, labRunConfig, withProgram } from "../../../engine/api/lock-labs.ts";
import { rngFor } from "../../../engine/base/rng.ts";
import type { TraceEvent } from "../../../engine/bus/events.ts";
import { clientName, SECOND } from "../../../engine/index.ts";
import { systemOf } from "../../../engine/labs/systems.ts";
import { sampleOf } from "../../../scripts/test/sample.ts";
import { LockTruth } from "./lock-truth.ts";
import type { Contract, Told } from "./stack/contract.ts";
import { labFault } from "./stack/faults.ts";
import { QUEUE, seedsOf, Watched } from "./stack/testing.ts";
import { Truth } from "./stack/truth.ts";

/** The servers have no Raft state to read, so their roles and the holder come from the trace. */
class HostTruth extends Truth {
  readonly #lab = this.run.spec.config.lab!;
  readonly lock = new LockTruth(this.#lab);
  readonly #primaries = new Set<string>();

  protected override add(traced: TraceEvent): void {
    super.add(traced);
    this.lock.add(traced);
    const { process, event } = traced;
    const role = event.type === "crashed" ? "down" : systemOf(this.#lab).roleIn?.(event);
    if (role && this.#lab.system !== "redlock") this.#primaries[role === "primary" ? "add" : "delete"](String(process));
  }

  override async read(): Promise<void> {
    this.at = (await this.run.lookahead()).sim.now;
  }

  override get selfStyledLeaders(): string[] {
    return [...this.#primaries];
  }

  override isReplaced(id: string): boolean {
    return id !== (this.lock.decidingServer ?? id);
  }

  override get decidingLeader(): string | undefined {
    const running = this.selfStyledLeaders.filter((id) => !this.paused.has(id));
    const { decidingServer = running.at(-1) } = this.lock;
    return running.find((id) => id === decidingServer);
  }
}

const NO_FACES = { raft: HIDDEN, clients: null, store: null, numbers: [] };

const CLOSE_UP: Contract<HostTruth, Told> = {
  Truth: HostTruth,
  shownIn: (view) => ({
    view,
    title: "",
    detail: "",
    steps: [],
    chain: null,
    members: [],
    logs: [],
    tokens: [],
    faces: NO_FACES,
  }),
  queueOf(truth) {
    const holder = truth.lock.holderAt(truth.at);
    return holder === null ? [] : [{ key: "", owner: clientName(holder) }];
  },
  steps: () => [],
  checks: [],
  faultFor: labFault,
};

const WITHOUT_PICTURE = DECLARED.filter(({ lock }) => /^(?:pg-(?:advisory|row|table)|redlock|redisson)$/.test(lock.id));

beforeAll(() => loadLang("en"));

it.each(sampleOf(WITHOUT_PICTURE, 2).flatMap((program) => seedsOf(3).map((seed) => ({ ...program, seed }))))(
  "$id, seed $seed",
  async (program) => {
    const lab = { ...withProgram(QUEUE.config.lab!, program), fenced: true };
    const watched = new Watched(CLOSE_UP, { seed: program.seed, config: labRunConfig(lab) });
    await watched.skip(lab.warmUp);
    await watched.watch(SECOND);
    await watched.suffer(rngFor(program.seed, program.id));
    await watched.watch(5 * SECOND);
    expect(watched.failures()).toBe("");
  },
);
