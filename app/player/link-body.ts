/** The body of a link: a run, the moment of it that is shown, and how the page looked. */
import * as v from "valibot";
import {
  CommandSchema,
  type Goal,
  integer,
  type Marked,
  type ProcessId,
  processId,
  type RunConfig,
} from "../../engine/index.ts";
import type { Speed } from "../store/speed.ts";
import { FIRST_RECIPE } from "./fragment.ts";
import { SeedSchema, SpeedSchema, StorySchema } from "./ranges.ts";
import { ConfigSchema } from "./schema.ts";

export const COMMANDS_MAX = 10_000;
/** A virtual day: far more than anyone watches. */
export const AT_MAX_US = 86_400_000_000;
/** Whoever opens a link sees them replayed first: for some six seconds with Raft, twenty with etcd. */
export const EVENTS_MAX = 2_000_000;

const Id = processId();
const Count = integer(0, EVENTS_MAX);
const Instant = integer(0, AT_MAX_US);

const Version = integer(1, 1_000_000);
const Place = integer(0, COMMANDS_MAX);
const MomentEntries = { n: Count, at: Instant };

const MarkSchema = v.strictObject({
  from: Id,
  to: Id,
  kind: v.pipe(v.string(), v.maxLength(60)),
  after: Place,
  count: integer(1, Number.MAX_SAFE_INTEGER),
});

const CommandsSchema = v.pipe(
  v.array(v.strictObject({ ...MomentEntries, command: CommandSchema, mark: v.exactOptional(MarkSchema) })),
  v.maxLength(COMMANDS_MAX),
  v.check((commands) => inSequence(commands)),
);

/** Another future than the one shown, and how far it has gone. */
interface Future extends Goal {
  /** How many of the link's commands it begins with. */
  readonly after: number;
  readonly commands: readonly Marked[];
}

/** What a real program sent on a connection: it cannot be derived, so it is on record. */
interface Outside extends Goal {
  /** How many commands came before. */
  readonly after: number;
  readonly to: ProcessId;
  readonly connection: number;
  /** In base64; null when it closed the connection. */
  readonly bytes: string | null;
}

const FutureSchema = v.strictObject({ ...MomentEntries, after: Place, commands: CommandsSchema });
const OutsideSchema = v.strictObject({
  ...MomentEntries,
  after: Place,
  to: Id,
  connection: Count,
  bytes: v.nullable(v.string()),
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
  /** Of the hash. */
  readonly recipe: number;
  readonly seed: number;
  readonly config: RunConfig;
  readonly commands: readonly Marked[];
  readonly at: number;
  readonly n: number;
  readonly hash: string;
  readonly view?: SharedView | undefined;
  /** These two are laid out for later releases: this one writes neither. */
  readonly futures?: readonly Future[];
  readonly outside?: readonly Outside[];
}

export const LinkBodySchema: v.GenericSchema<unknown, LinkBody> = v.strictObject({
  v: Version,
  recipe: v.optional(Version, FIRST_RECIPE),
  seed: SeedSchema,
  config: ConfigSchema,
  commands: CommandsSchema,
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
  futures: v.exactOptional(v.array(FutureSchema)),
  outside: v.exactOptional(v.array(OutsideSchema)),
});

/** Commands stand in the order in which they were given. */
function inSequence(commands: readonly Marked[]): boolean {
  return commands.every((command, i) => {
    const before = commands[i - 1];
    return before === undefined || (before.n <= command.n && before.at <= command.at);
  });
}
