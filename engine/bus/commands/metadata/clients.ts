/** Schemas, fuzz generators and UI strings for client requests. */
import * as v from "valibot";
import type { MetadataTable } from "../entry.ts";
import { list, processId, text } from "../ranges.ts";
import { pick } from "../random-fault.ts";
import { VALUE_LENGTH_MAX, CONSOLE_TEXT_MAX, CONSOLE_ARGS_MAX } from "../clients.ts";

export const CLIENTS_METADATA = {
  write: {
    range: {
      client: processId(),
      member: v.nullable(processId()),
      value: v.pipe(text(VALUE_LENGTH_MAX), v.minLength(1)),
      concurrent: v.exactOptional(v.literal(true)),
      immediate: v.exactOptional(v.literal(true)),
    },
    // The fuzzer writes continuously. This fault crashes a client, possibly before its write is answered.
    generators: {
      "client-crash": { weight: 1, commands: ({ rng, clients }) => [{ type: "crash", process: pick(rng, clients) }] },
    },
    strings: { "command.write": ["Write", "写入"] },
  },
  read: {
    range: {
      client: processId(),
      member: v.nullable(processId()),
      serializable: v.boolean(),
      immediate: v.exactOptional(v.literal(true)),
    },
    generators: "the fuzzer reads continuously",
    strings: { "command.read": ["Read", "读取"] },
  },
  console: {
    range: {
      client: processId(),
      input: v.variant("do", [
        v.strictObject({ do: v.picklist(["line", "paste", "submit", "type"]), text: text(CONSOLE_TEXT_MAX) }),
        v.strictObject({
          do: v.literal("run"),
          args: list(text(CONSOLE_TEXT_MAX), CONSOLE_ARGS_MAX),
          stdin: v.nullable(text(CONSOLE_TEXT_MAX)),
        }),
        v.strictObject({ do: v.picklist(["eof", "interrupt"]) }),
      ]),
    },
    generators: "random sessions are compared with a real console instead",
    strings: { "command.console": ["Type at the console", "在控制台输入"] },
  },
  "hold-back": {
    range: { client: processId(), on: v.boolean() },
    generators: "only lock labs have programs",
    strings: { "command.hold-back": ["Hold back or continue a client", "拦住或放行程序"] },
  },
  "step-client": {
    range: { client: processId() },
    generators: "only lock labs have programs",
    strings: { "command.step-client": ["Step a client", "单步执行程序"] },
  },
  fence: {
    range: { process: processId(), on: v.boolean(), reads: v.exactOptional(v.boolean()) },
    generators: "only lock labs have a resource",
    strings: { "command.fence": ["Toggle fencing", "开关 fencing token 检查"] },
  },
} as const satisfies Partial<MetadataTable>;
