/** The schema of a link's or run file's body: the run, the position in it, and the page's state. */
import * as v from "valibot";
import type { Annotation } from "../../../engine/api/annotate.ts";
import {
  CommandSchema,
  type Branch,
  BRANCH_NAME_MAX,
  integer,
  type Marked,
  MEMBERS_MAX,
  type ProcessId,
  processId,
  type RunConfig,
  type RunLimits,
} from "../../../engine/index.ts";
import type { StagedIncident } from "../../../engine/api/staged-incidents.ts";
import type { Speed } from "../speed.ts";
import { AnnotationSchema, AT_MAX_US, OWN_AT_MAX_US } from "./annotation-schema.ts";
import { FIRST_RECIPE } from "./fragment.ts";
import { IncidentSchema } from "./incident-schema.ts";
import { SeedSchema, SpeedSchema, StorySchema } from "../url/ranges.ts";
import { ConfigSchema } from "./schema.ts";
import { LABEL_LENGTH_MAX, type Labels } from "./labels.ts";
import { FOLLOWED_KINDS, type StackFocus } from "./stack-focus.ts";

const Id = processId();
const Version = integer(1, 1_000_000);
const Name = v.optional(v.pipe(v.string(), v.maxLength(BRANCH_NAME_MAX)));

export interface SharedView {
  readonly speed?: Speed | undefined;
  readonly selected?: ProcessId | undefined;
  /** The id of the open panel. */
  readonly tab?: string | undefined;
  readonly stack?: true | undefined;
  readonly focus?: StackFocus | undefined;
  readonly labels?: Labels | undefined;
  readonly story?: string | undefined;
  readonly incident?: StagedIncident | undefined;
  /** The index of the branch that was being compared. */
  readonly compared?: number | undefined;
}

export interface LinkBody {
  /** The version of the engine that made the run. */
  readonly v: number;
  readonly recipe: number;
  readonly story?: Annotation | undefined;
  readonly seed: number;
  readonly config: RunConfig;
  readonly commands: readonly Marked[];
  readonly at: number;
  readonly n: number;
  readonly hash: string;
  readonly view?: SharedView | undefined;
  /** The name of the current branch. */
  readonly name?: string | undefined;
  /** The other branches. Each starts with the first `after` commands of this one. */
  readonly futures?: readonly (Branch & { readonly after: number })[];
}

const ViewSchema = v.strictObject({
  incident: v.optional(IncidentSchema),
  speed: v.optional(SpeedSchema),
  selected: v.optional(Id),
  tab: v.optional(v.pipe(v.string(), v.regex(/^[a-z-]{1,20}$/))),
  stack: v.optional(v.literal(true)),
  focus: v.optional(
    v.strictObject({
      followed: v.optional(v.strictObject({ kind: v.picklist(FOLLOWED_KINDS), id: v.string() })),
      member: v.optional(Id),
      isStepping: v.optional(v.literal(true)),
    }),
  ),
  labels: v.optional(v.pipe(v.array(v.pipe(v.string(), v.maxLength(LABEL_LENGTH_MAX))), v.maxLength(MEMBERS_MAX))),
  compared: v.optional(integer(0)),
  story: v.optional(StorySchema),
});

const WithSource = v.object({ config: v.object({ lab: v.object({ source: v.object({}) }) }) });

export function bodySchema(limits: RunLimits): v.GenericSchema<unknown, LinkBody> {
  return v.lazy((body) => bodyUpTo(limits, v.is(WithSource, body) ? OWN_AT_MAX_US : AT_MAX_US));
}

function bodyUpTo(limits: RunLimits, atMax: number): v.GenericSchema<unknown, LinkBody> {
  const moment = { at: integer(0, atMax), n: integer(0, limits.events) };
  const after = integer(0, limits.commands);
  const kind = v.pipe(v.string(), v.maxLength(60));
  const mark = v.strictObject({ from: Id, to: Id, kind, after, count: integer(1, Number.MAX_SAFE_INTEGER) });
  const commands = v.pipe(
    v.array(v.strictObject({ ...moment, command: CommandSchema, mark: v.exactOptional(mark) })),
    v.maxLength(limits.commands),
    v.check((all) => inSequence(all)),
  );
  const future = v.strictObject({ ...moment, name: Name, after, commands });
  return v.strictObject({
    v: Version,
    recipe: v.optional(Version, FIRST_RECIPE),
    story: v.optional(AnnotationSchema),
    seed: SeedSchema,
    config: ConfigSchema,
    commands,
    ...moment,
    hash: v.pipe(v.string(), v.regex(/^[0-9a-f]{16}$/)),
    view: v.optional(ViewSchema),
    name: Name,
    futures: v.exactOptional(v.pipe(v.array(future), v.maxLength(limits.futures))),
  });
}

export function inSequence(commands: readonly Marked[]): boolean {
  return commands.every((command, i) => {
    const before = commands[i - 1];
    return before === undefined || (before.n <= command.n && before.at <= command.at);
  });
}
