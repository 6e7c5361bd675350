/**
 * The `outside` command records what an external client sent to the gateway. That input cannot be derived from the
 * seed, so it is stored, and a simulated client replays it.
 */
import * as v from "valibot";
import { machine, unless, up } from "./checks.ts";
import type { Handlers } from "./entry.ts";
import { integer, processId, text } from "./ranges.ts";

declare module "../command.ts" {
  interface Commands {
    outside: { client: ProcessId; input: OutsideInput };
  }
}

/** The largest message that etcd's gRPC server accepts. */
export const MESSAGE_BYTES_MAX = 2 * 1024 * 1024;
export const NAME_LENGTH_MAX = 80;
export const TOKEN_LENGTH_MAX = 4_096;

export type OutsideInput = v.InferOutput<ReturnType<typeof outsideInput>>;

export function outsideInput() {
  const [connection, call, name] = [integer(1), integer(1), text(NAME_LENGTH_MAX)];
  /** The raw message, one character per byte. */
  const bytes = v.pipe(
    text(MESSAGE_BYTES_MAX),
    v.check((given) => !/[\u0100-\uffff]/.test(given)),
  );
  return v.variant("do", [
    v.strictObject({
      do: v.literal("call"),
      connection,
      call,
      method: name,
      token: v.nullable(text(TOKEN_LENGTH_MAX)),
      hasLeader: v.boolean(),
      // Null for a streaming call, whose messages follow as `send`.
      bytes: v.nullable(bytes),
    }),
    v.strictObject({ do: v.literal("send"), connection, call, bytes }),
    v.strictObject({ do: v.picklist(["half-close", "cancel"]), connection, call }),
    // Faults on one call. `delay` holds back its next request until `deliver`, and `drop-reply` loses its next response.
    v.strictObject({ do: v.picklist(["delay", "deliver", "drop-reply"]), connection, call }),
    v.strictObject({ do: v.literal("window"), connection, call, taken: integer(1) }),
    // `instance` numbers the operating system processes of a run. Older records lack it.
    v.strictObject({ do: v.literal("open"), connection, to: processId(), name, instance: v.exactOptional(integer(1)) }),
    v.strictObject({ do: v.literal("agent"), connection, agent: name }),
    v.strictObject({ do: v.picklist(["ping", "close"]), connection }),
    // Closes all of the external client's connections, because that client is not part of this branch.
    v.strictObject({ do: v.literal("hang-up") }),
  ]);
}

export const OUTSIDE = {
  outside: {
    check: ({ client, input }, sim) =>
      up(client, sim) ??
      unless(machine(client, sim) !== null, { rule: "not-a-client", process: client }) ??
      (input.do === "open" ? machine(input.to, sim) : null),
    execute: (command, { machines }) => machines.ask(command.client, command),
  },
} as const satisfies Partial<Handlers>;
