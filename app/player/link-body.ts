/** The body of a link: a run, the moment of it that is shown, and how the page looked. */
import * as v from "valibot";
import type { ProcessId, Recorded, RunConfig } from "../../engine/index.ts";
import type { Speed } from "../store/speed.ts";
import { integer, SeedSchema, SpeedSchema, StorySchema } from "./ranges.ts";
import { CommandSchema, ConfigSchema, Id } from "./schema.ts";

export const COMMANDS_MAX = 10_000;
/** A virtual day: far more than anyone watches. */
export const AT_MAX_US = 86_400_000_000;
/** Whoever opens a link sees them replayed first: for some six seconds with Raft, twenty with etcd. */
export const EVENTS_MAX = 2_000_000;

const Count = integer(0, EVENTS_MAX);
const Instant = integer(0, AT_MAX_US);

export const RecordedSchema: v.GenericSchema<unknown, Recorded> = v.strictObject({
  n: Count,
  at: Instant,
  command: CommandSchema,
});

/** How the page looked when it was shared. */
export interface SharedView {
  readonly speed?: Speed | undefined;
  readonly selected?: ProcessId | undefined;
  /** The tab that was open. */
  readonly tab?: string | undefined;
  /** The story that was told, by its id. */
  readonly story?: string | undefined;
}

export interface LinkBody {
  /** The engine's version that made the run. */
  readonly v: number;
  readonly seed: number;
  readonly config: RunConfig;
  readonly commands: readonly Recorded[];
  readonly at: number;
  readonly n: number;
  readonly hash: string;
  readonly view?: SharedView | undefined;
}

export const LinkBodySchema: v.GenericSchema<unknown, LinkBody> = v.pipe(
  v.strictObject({
    v: integer(1, 1_000_000),
    seed: SeedSchema,
    config: ConfigSchema,
    commands: v.pipe(v.array(RecordedSchema), v.maxLength(COMMANDS_MAX)),
    at: Instant,
    n: Count,
    hash: v.pipe(v.string(), v.regex(/^[0-9a-f]{16}$/)),
    view: v.optional(
      v.strictObject({
        speed: v.optional(SpeedSchema),
        selected: v.optional(Id),
        tab: v.optional(v.pipe(v.string(), v.regex(/^[a-z-]{1,20}$/))),
        story: v.optional(StorySchema),
      }),
    ),
  }),
  v.forward(
    v.check(({ commands }) => inSequence(commands)),
    ["commands"],
  ),
);

/** Commands stand in the order in which they were given. */
function inSequence(commands: readonly Recorded[]): boolean {
  return commands.every((command, i) => {
    const before = commands[i - 1];
    return before === undefined || (before.n <= command.n && before.at <= command.at);
  });
}
