/** Schemas, fuzz generators and UI strings for faults on single messages. */
import * as v from "valibot";
import type { Command, MessageId } from "../../command.ts";
import type { MetadataTable } from "../entry.ts";
import { integer } from "../ranges.ts";
import type { RandomFault, RandomFaultContext } from "../random-fault.ts";

export const MESSAGES_METADATA = {
  hold: {
    range: { message: integer(1) },
    generators: { hold: { weight: 2, clusterOnly: true, commands: holdSome } },
    calm: ({ held }) => held.splice(0).map((message) => ({ type: "release", message })),
    strings: { "command.hold": ["Hold a message", "扣住消息"] },
  },
  release: {
    range: { message: integer(1) },
    generators: {
      release: {
        weight: 2,
        clusterOnly: true,
        commands: ({ rng, held }) => held.splice(0, 1 + rng.below(3)).map((message) => ({ type: "release", message })),
      },
    },
    strings: { "command.release": ["Release a message", "放行消息"] },
  },
  drop: {
    range: { message: integer(1), swallow: v.exactOptional(v.literal(true)), reset: v.exactOptional(v.literal(true)) },
    generators: {
      drop: {
        weight: 2,
        clusterOnly: true,
        commands: (fuzz, sim) => [{ type: "drop", message: recent(fuzz, sim) }],
      },
    },
    strings: { "command.drop": ["Drop a message", "丢弃消息"] },
  },
  duplicate: {
    range: { message: integer(1) },
    generators: {
      duplicate: {
        weight: 2,
        clusterOnly: true,
        commands: (fuzz, sim) => [{ type: "duplicate", message: recent(fuzz, sim) }],
      },
    },
    strings: { "command.duplicate": ["Duplicate a message", "复制消息"] },
  },
} as const satisfies Partial<MetadataTable>;

function recent({ rng }: RandomFault, sim: RandomFaultContext): MessageId {
  return Math.max(1, sim.messages - rng.below(10));
}

function holdSome(fuzz: RandomFault, sim: RandomFaultContext): readonly Command[] {
  const message = recent(fuzz, sim);
  fuzz.held.push(message);
  return [{ type: "hold", message }];
}
