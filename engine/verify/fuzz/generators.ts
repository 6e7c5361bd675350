/** The fault generators that commands declare in their metadata. Every fuzzer draws from this list. */
import type { Rng } from "../../base/rng.ts";
import type { RunConfig } from "../../run/config.ts";
import type { Command } from "../../bus/command.ts";
import type { CommandMetadata } from "../../bus/commands/entry.ts";
import type { CommandGenerator, RandomFault } from "../../bus/commands/random-fault.ts";
import { COMMANDS } from "../../bus/commands/table.ts";
import { clientIds, memberIds, startSettings } from "../../systems/contract/cluster.ts";
import { timingOf } from "../../systems/contract/config.ts";

export type FaultGenerator = CommandGenerator & { readonly name: string };

const METADATA: readonly Pick<CommandMetadata<never>, "generators" | "calm">[] = Object.values(COMMANDS);

export const GENERATORS: readonly FaultGenerator[] = METADATA.flatMap(({ generators }) =>
  typeof generators === "string" ? [] : Object.entries(generators).map(([name, act]) => ({ name, ...act })),
);

export function drawGenerator(rng: Rng, generators: readonly FaultGenerator[]): FaultGenerator {
  let left = rng.below(generators.reduce((sum, { weight }) => sum + weight, 0));
  return generators.find(({ weight }) => (left -= weight) < 0) as FaultGenerator;
}

export function generatorContext(rng: Rng, config: RunConfig): RandomFault {
  const { tick, electionTicks } = timingOf(config);
  return {
    rng,
    members: memberIds(config),
    clients: clientIds(config),
    settings: startSettings(config),
    network: config.network,
    disk: config.disk,
    election: electionTicks * tick,
    driftPpm: [-200_000, 200_000],
    jumpMax: 60,
    held: [],
    stopped: [],
    spawned: [],
    removed: [],
    isOver: false,
  };
}

/** The commands that repair everything the generators can break. */
export function repairs(context: RandomFault): readonly Command[] {
  return METADATA.flatMap(({ calm }) => calm?.(context) ?? []);
}
