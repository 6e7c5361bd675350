/**
 * A random scenario for a lock program. Violating a property that the program does not promise is reported, not failed.
 */
import { present } from "../../base/assert.ts";
import { type Rng, rngFor } from "../../base/rng.ts";
import { type Micros, MS, SECOND } from "../../base/units.ts";
import { declarationOf, DECLARED, type DeclaredProgram } from "../../labs/catalog.ts";
import { clientIds, DEFAULT_PARAMS, type LabConfig } from "../../labs/config.ts";
import type { Between } from "../../labs/lock.ts";
import { programNamed } from "../../labs/systems.ts";
import { invariantsOf } from "../../run/invariants.ts";
import { labRunConfig } from "../../run/labs.ts";
import { pick } from "../../bus/commands/random-fault.ts";
import { type Fault, mainCommand } from "../fault.ts";
import type { Property, Scenario } from "../scenario.ts";
import { RECOVERY } from "../search/lab/timing.ts";
import { drawGenerator, generatorContext, GENERATORS } from "./generators.ts";

export const FUZZED_PROGRAMS: readonly DeclaredProgram[] = DECLARED.filter(
  ({ guarantees }) => guarantees !== undefined,
);

const LAB_GENERATORS = GENERATORS.filter(({ clusterOnly }) => !clusterOnly);
const LAST_START = 25 * SECOND;
const LONGEST_FAULT = 14 * SECOND;

/** @param program default: consecutive seeds take the programs in turn */
export function lockScenario(seed: number, program?: string): Scenario {
  const rng = rngFor(seed, "lock-fuzz");
  const chosen = present(
    program === undefined ? FUZZED_PROGRAMS[seed % FUZZED_PROGRAMS.length] : declarationOf(program),
    `program ${program}`,
  );
  const lab = randomLab(chosen, rng);
  const faults = [
    ...(rng.below(4) > 0 ? [stallHolder(lab, rng)] : []),
    ...Array.from({ length: rng.between(0, 5) }, () => randomFault(chosen, lab, rng)),
  ];
  return {
    spec: { seed, config: labRunConfig(lab) },
    startsAt: lab.warmUp,
    endsAt: LAST_START + Math.max(0, ...faults.map(({ duration = 0 }) => duration)) + progressBound(lab),
    faults,
    properties: propertiesOf(chosen, lab, faults),
  };
}

/** Each other client may go first, and may leave a lease behind that has to expire. */
function progressBound({ clients, params }: LabConfig): Micros {
  return RECOVERY + (clients.length - 1) * (params.work + params.ttl);
}

function propertiesOf(
  { guarantees = [], lacks = [], lock }: DeclaredProgram,
  lab: LabConfig,
  faults: readonly Fault[],
): Property[] {
  const check = (property: Property, isPromised: boolean): Property =>
    isPromised ? property : { ...property, expect: "either" };
  const common: Property[] = [
    ...(invariantsOf(labRunConfig(lab)).length > 0 ? [{ is: "invariants" } as const] : []),
    check({ is: "no-exception" }, !lacks.includes("no-exception")),
    check({ is: "progress", within: progressBound(lab) }, !lacks.includes("progress")),
  ];
  if (lock.goal === "version") return [...common, check({ is: "count" }, guarantees.includes("count"))];
  const isFair = guarantees.includes("fairness");
  const hasTokens = guarantees.includes("fencing");
  const isFenced = hasTokens && lab.fenced;
  const distortsTime = faults.some(({ action }) => ["pause", "clock"].includes(mainCommand(action).type));
  return [
    ...common,
    check({ is: "exclusion" }, guarantees.includes("exclusion") && lab.params.ownDeadline && !distortsTime),
    check({ is: "fairness" }, isFair),
    check({ is: "safe-release" }, !lacks.includes("safe-release")),
    // A fence stops a former owner. It cannot stop a client that jumps the queue with a newer token.
    check({ is: "lost-update" }, isFenced && isFair),
    ...(isFenced && !isFair ? [{ is: "lost-update", staleOnly: true } as const] : []),
    ...(hasTokens ? [check({ is: "token-order" }, !lacks.includes("token-order"))] : []),
  ];
}

/** Most lock bugs need a holder that comes back while its successor works, which random timing seldom produces. */
function stallHolder({ params: { ttl, work } }: LabConfig, rng: Rng): Fault {
  const trigger = {
    on: "state",
    predicate: { is: "lock", state: "holds" },
    heldFor: rng.below(Math.min(ttl, work)),
  } as const;
  const duration = ttl + rng.between(work / 4, work);
  return rng.below(3) === 0
    ? { label: "isolate-holder", trigger, action: { do: "cut", target: "holder", from: "members" }, duration }
    : {
        label: "pause-holder",
        trigger,
        action: { do: "each", target: "holder", command: { type: "pause" } },
        duration,
      };
}

function randomFault({ id, lock }: DeclaredProgram, lab: LabConfig, rng: Rng): Fault {
  const at = rng.between(200, LAST_START / MS) * MS;
  const duration = rng.between(300, LONGEST_FAULT / MS) * MS;
  const clients = clientIds(lab);
  const client = pick(rng, clients);
  const kind = rng.below(6);
  if (kind === 0) {
    const step = pick(rng, Object.keys(programNamed(id).steps));
    const action = { do: "each", target: { process: client }, command: { type: "pause" } } as const;
    return { label: "pause-at-step", trigger: { on: "step", client, step, from: 0 }, action, duration };
  }
  const trigger = { on: "time", at } as const;
  if (kind === 1)
    return { label: "isolate-holder", trigger, action: { do: "cut", target: "holder", from: "members" }, duration };
  const usual = generatorContext(rng, labRunConfig(lab));
  // Generators aim at members. Swapping the two lists aims them at clients.
  const victims = kind < 4 ? { clients } : { members: clients, clients: usual.members };
  const context = { ...usual, ...victims, driftPpm: lock.fuzz?.driftPpm ?? ([0, 0] as const), jumpMax: 5 };
  const generator = drawGenerator(rng, LAB_GENERATORS);
  const commands = generator.commands(context, { stateOf: () => "running", messages: 0 });
  return { label: generator.name, trigger, action: { do: "commands", commands }, duration };
}

function draw([min, max]: Between, rng: Rng): number {
  return min === max ? min : rng.between(min, max);
}

function randomLab(
  { lock, variant, params, fields, guarantees = [], fuzz, ...own }: DeclaredProgram,
  rng: Rng,
): LabConfig {
  const setup = own.fuzzSetups?.[rng.below(own.fuzzSetups.length)] ?? own.setup;
  const counts = guarantees.includes("exclusion");
  const ttl = draw(lock.fuzz?.ttlSeconds ?? [2, 6], rng) * SECOND;
  const renews = params.beatFirst !== null || (fields.includes("renews") && rng.below(2) === 0);
  const clients = Array.from({ length: rng.between(2, 4) }, () => ({ startAt: rng.below(3 * SECOND) }));
  return {
    system: lock.id,
    variant,
    lock: "lock",
    servers: draw(own.fuzzServers ?? lock.fuzz?.servers ?? [lock.servers, lock.servers], rng),
    fenced: rng.below(2) === 0,
    params: {
      ...DEFAULT_PARAMS,
      lock: "lock",
      ttl,
      work: rng.between(1, 12) * SECOND,
      writes: [0, 500 * MS, 2 * SECOND, 5 * SECOND, 9 * SECOND],
      beatFirst: renews ? 0 : null,
      beatEvery: Math.floor(ttl / (counts ? 3 : rng.between(1, 3))),
      retry: 200 * MS,
      ownDeadline: counts,
      ...(params.options !== undefined && { options: params.options }),
      ...fuzz,
    },
    clients,
    stepTime: 100,
    warmUp: 5 * SECOND,
    ...(setup !== undefined && { setup }),
  };
}
