/**
 * The `outside` command records what an external client sent to the gateway. That input cannot be derived from the
 * seed, so it is stored, and a simulated client replays it.
 */
import * as v from "valibot";
import { machine, unless, up } from "./checks.ts";
import type { Handlers } from "./entry.ts";
import { integer, list, processId, text } from "./ranges.ts";

declare module "../command.ts" {
  interface Commands {
    outside: { client: ProcessId; input: OutsideInput };
  }
}

/** A gRPC server accepts messages of the request limit plus this much. */
export const GRPC_OVERHEAD_BYTES = 512 * 1024;
/** The largest request limit that can be set. etcd warns about a larger one. */
export const REQUEST_BYTES_MAX = 10 * 1024 * 1024;
/** The depth to which a client's parent processes are recorded, counting itself. */
export const LINEAGE_MAX = 8;
export const ENDED_MAX = 1_000;
/** The most connections, and leases, that are isolated as those of one worker. */
export const WORKER_LINKS_MAX = 100;
export const NAME_LENGTH_MAX = 80;
export const TOKEN_LENGTH_MAX = 4_096;

export type OutsideInput = v.InferOutput<ReturnType<typeof outsideInput>>;

export function outsideInput() {
  const [connection, call, name] = [integer(1), integer(1), text(NAME_LENGTH_MAX)];
  /** The raw message, one character per byte. */
  const bytes = v.pipe(
    text(REQUEST_BYTES_MAX + GRPC_OVERHEAD_BYTES),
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
    // These last until `let-through`. `others` and `leases` are those of the connection's worker. `delay-reply` also
    // holds back the requests that name one of its leases.
    v.strictObject({ do: v.literal("delay-reply"), connection, call, leases: list(name, WORKER_LINKS_MAX) }),
    v.strictObject({
      do: v.literal("isolate"),
      connection,
      others: list(connection, WORKER_LINKS_MAX),
      leases: list(name, WORKER_LINKS_MAX),
    }),
    v.strictObject({ do: v.literal("let-through"), connection }),
    v.strictObject({ do: v.literal("window"), connection, call, taken: integer(1) }),
    v.strictObject({
      do: v.literal("open"),
      connection,
      to: processId(),
      name,
      // Numbers the clients of a run. Older records lack it.
      instance: v.exactOptional(integer(1)),
      // The numbers of the client's process and of its ancestors, and of the processes that have ended meanwhile.
      lineage: v.exactOptional(list(integer(1), LINEAGE_MAX)),
      ended: v.exactOptional(list(integer(1), ENDED_MAX)),
    }),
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
