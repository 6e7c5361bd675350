/** Validates the host page's requests. Unknown fields are rejected. */
import * as v from "valibot";
import { CONSOLE_TEXT_MAX, integer, type StepKind } from "../../../engine/index.ts";
import type { Request } from "../../sdk/protocol.ts";
import type { Speed } from "../../shared/speed.ts";
import { SpeedSchema, StorySchema } from "../../shared/url/ranges.ts";
import { MarkSchema } from "./options.ts";
import { RequestError } from "./content.ts";

const maybe = v.exactOptional;
const LINK_LENGTH_MAX = 131_072;

const isStepKind = (kind: unknown): boolean =>
  typeof kind === "string" && /^(?:event|message|role|lock|step:[\w*-]{1,40})$/.test(kind);

const FIELDS: Readonly<Record<Request["type"], v.ObjectEntries>> = {
  play: {},
  pause: {},
  next: {},
  back: {},
  link: {},
  seek: { to: MarkSchema, play: maybe(v.boolean()) },
  step: {
    kind: maybe(v.custom<StepKind>(isStepKind, "event, message, role, lock or step:LABEL")),
    back: maybe(v.boolean()),
  },
  open: {
    story: maybe(StorySchema),
    control: maybe(v.string()),
    challenge: maybe(v.string()),
    s: maybe(v.pipe(v.string(), v.maxLength(LINK_LENGTH_MAX))),
    file: maybe(v.blob()),
  },
  set: {
    speed: maybe(SpeedSchema),
    theme: maybe(v.picklist(["auto", "light", "dark"])),
    lang: maybe(v.pipe(v.string(), v.maxLength(35))),
    size: maybe(v.picklist(["auto", "talk"])),
    value: maybe(v.number()),
    ticks: maybe(v.boolean()),
  },
  do: { command: v.unknown() },
  run: { text: v.pipe(v.string(), v.maxLength(CONSOLE_TEXT_MAX)), terminal: maybe(integer(1, 4)) },
  picture: { as: v.picklist(["svg", "png"]), width: maybe(integer(200, 4_000)) },
};

/** Validation has replaced the old name of the automatic speed. */
export type ValidRequest = Request & { readonly speed?: Speed };

export function readRequest(message: unknown): ValidRequest {
  const { type } = Object(message) as { readonly type?: unknown };
  if (typeof type !== "string" || !Object.hasOwn(FIELDS, type))
    throw new RequestError({ rule: "unknown-message", allowed: Object.keys(FIELDS) });
  const schema = v.strictObject({ type: v.string(), id: maybe(v.unknown()), ...FIELDS[type as Request["type"]] });
  const { id: _, ...request } = validate(schema, message);
  return request as ValidRequest;
}

export function validate<T>(schema: v.GenericSchema<unknown, T>, value: unknown): T {
  const read = v.safeParse(schema, value, { abortEarly: true });
  if (read.success) return read.output;
  const [issue] = read.issues;
  throw new RequestError({
    rule: "invalid",
    field: v.getDotPath(issue)?.slice(0, 80) ?? "",
    problem: issue.message.slice(0, 600),
  });
}
