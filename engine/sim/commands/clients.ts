/** What clients are asked to do. The world only passes it on. */
import * as v from "valibot";
import type { ConsoleInput, ProcessId, Refusal } from "../command.ts";
import type { Insides } from "../insides.ts";
import { memberThatIsUp, unless, valid } from "./checks.ts";
import type { Entries } from "./entry.ts";
import { list, processId, text } from "./ranges.ts";
import { pick } from "./storm.ts";

declare module "../command.ts" {
  interface Commands {
    /** At `member`, or wherever the client thinks best when null. */
    write: { client: ProcessId; member: ProcessId | null; value: string };
    /** `serializable` takes the member's own value, which may be old. */
    read: { client: ProcessId; member: ProcessId | null; serializable: boolean };
    console: { client: ProcessId; input: ConsoleInput };
    /** A client's program stops before its next step, or goes on; its timers, library and messages go on all the while. */
    "hold-back": { client: ProcessId; on: boolean };
    /** One that is held back takes one step. */
    "step-client": { client: ProcessId };
    /** Whether the shared resource refuses a token smaller than the greatest one that it has seen. */
    fence: { process: ProcessId; on: boolean };
  }
}

export const VALUE_LENGTH_MAX = 1_000;
/** More than etcd takes in one request. */
export const CONSOLE_TEXT_MAX = 4_000_000;
export const CONSOLE_WORDS_MAX = 10_000;

export const CLIENTS = {
  write: {
    range: {
      client: processId(),
      member: v.nullable(processId()),
      value: v.pipe(text(VALUE_LENGTH_MAX), v.minLength(1)),
    },
    check: ({ client, member, value }, world) =>
      canBeAsked(client, member, world) ??
      valid(value.length > 0, "value", "empty") ??
      valid(value.length <= VALUE_LENGTH_MAX, "value", "too-long"),
    carryOut: (command, { machines }) => machines.ask(command.client, command),
    // Campaigns write all the time; in a storm a writer may die before it is answered.
    storms: {
      "client-crash": { weight: 1, commands: ({ rng, clients }) => [{ type: "crash", process: pick(rng, clients) }] },
    },
    words: { "command.write": ["Write", "写入"] },
  },
  read: {
    range: { client: processId(), member: v.nullable(processId()), serializable: v.boolean() },
    check: ({ client, member }, world) => canBeAsked(client, member, world),
    carryOut: (command, { machines }) => machines.ask(command.client, command),
    storms: "campaigns read all the time",
    words: { "command.read": ["Read", "读取"] },
  },
  console: {
    range: {
      client: processId(),
      input: v.variant("do", [
        v.strictObject({ do: v.picklist(["line", "type"]), text: text(CONSOLE_TEXT_MAX) }),
        v.strictObject({
          do: v.literal("run"),
          args: list(text(CONSOLE_TEXT_MAX), CONSOLE_WORDS_MAX),
          stdin: v.nullable(text(CONSOLE_TEXT_MAX)),
        }),
        v.strictObject({ do: v.picklist(["eof", "interrupt"]) }),
      ]),
    },
    check: ({ client, input }, world) => canBeAsked(client, null, world) ?? isShort(input),
    carryOut: (command, { machines }) => machines.ask(command.client, command),
    storms: "random sessions are compared with a real console instead",
    words: { "command.console": ["Type at the console", "在控制台输入"] },
  },
  "hold-back": {
    range: { client: processId(), on: v.boolean() },
    check: ({ client }, world) => canBeAsked(client, null, world),
    carryOut: (command, { machines }) => machines.ask(command.client, command),
    storms: "only lock labs have programs",
    words: { "command.hold-back": ["Hold a program back, or let it go", "拦住或放行程序"] },
  },
  "step-client": {
    range: { client: processId() },
    check: ({ client }, world) => canBeAsked(client, null, world),
    carryOut: (command, { machines }) => machines.ask(command.client, command),
    storms: "only lock labs have programs",
    words: { "command.step-client": ["Take one step of a program", "单步执行程序"] },
  },
  fence: {
    range: { process: processId(), on: v.boolean() },
    check: ({ process }, world) => canBeAsked(process, null, world),
    carryOut: (command, { machines }) => machines.ask(command.process, command),
    storms: "only lock labs have a resource",
    words: { "command.fence": ["Switch the fence", "开关防护 token 检查"] },
  },
} as const satisfies Partial<Entries>;

/** @param at the member that it shall go to, if it is told */
function canBeAsked(process: ProcessId, at: ProcessId | null, world: Insides): Refusal | null {
  const cell = world.core.cells.get(process);
  if (cell === undefined) return { rule: "unknown-process", process };
  if (cell.spec.kind !== "client") return { rule: "not-a-client", process };
  const problem = at === null ? null : memberThatIsUp(at, world);
  return problem ?? unless(cell.state === "running", { rule: "already-down", process });
}

function isShort(input: ConsoleInput): Refusal | null {
  const texts = input.do === "run" ? [...input.args, input.stdin ?? ""] : "text" in input ? [input.text] : [];
  const length = texts.reduce((sum, typed) => sum + typed.length, 0);
  return (
    valid(texts.length <= CONSOLE_WORDS_MAX, "args", "too-many") ??
    valid(length <= CONSOLE_TEXT_MAX, "text", "too-long")
  );
}
