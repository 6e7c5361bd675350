/** Grammar rules for the action in a fault line, such as "isolate the leader". */
import { type Micros, MILLION, MS } from "../../base/units.ts";
import type { RunConfig } from "../../run/config.ts";
import type { CommandMetadata, CommandTemplate } from "../../bus/commands/entry.ts";
import { FSYNC_MAX, LATENCY_MAX } from "../../bus/commands/ranges.ts";
import { COMMANDS } from "../../bus/commands/table.ts";
import type { Action } from "../../verify/fault.ts";
import type { FaultTarget } from "../../verify/target.ts";
import type { Forms } from "./parser.ts";
import { requireDurationInRange } from "./values.ts";

export function actionForms({ network, disk }: RunConfig): Forms<Action> {
  const slowLinks = (target: FaultTarget, latency: Micros): Action => ({
    do: "slow-links",
    target,
    latency: requireDurationInRange(latency, MS, LATENCY_MAX),
  });
  const oneWay = (target: FaultTarget, from: FaultTarget | "others"): Action => ({
    do: "cut",
    target,
    from,
    only: "outgoing",
  });
  const expire = (target: FaultTarget): Action => ({ do: "expire-lease", target });
  return {
    ...commandForms(),
    "kill CLIENT | kill/crash TARGET | kill -9 TARGET": (target: FaultTarget) => ({
      do: "each",
      target,
      command: { type: "crash" },
    }),
    "stop MEMBER gracefully | gracefully stop MEMBER | [gracefully] shut down MEMBER [gracefully] | shutdown/terminate/sigterm MEMBER | shut MEMBER down":
      (target: FaultTarget) => ({ do: "shut-down", target }),
    "isolate TARGET | partition/disconnect TARGET | cut off TARGET | cut TARGET off": (target: FaultTarget) => ({
      do: "cut",
      target,
      from: "all",
    }),
    "partition TARGET from the other members | partition/isolate/disconnect/cut [off] TARGET [off] from the rest/others/peers | partition/isolate TARGET from the rest of the cluster | partition/isolate TARGET from the cluster":
      (target: FaultTarget) => ({ do: "cut", target, from: "others" }),
    "partition TARGET from TARGET | isolate/disconnect/cut [off] TARGET [off] from TARGET": (
      target: FaultTarget,
      from: FaultTarget,
    ) => ({
      do: "cut",
      target,
      from,
    }),
    "partition TARGET from TARGET one way | partition/cut TARGET from TARGET one-way | one-way partition [from] TARGET to TARGET | block/drop messages/packets from TARGET to TARGET":
      oneWay,
    "partition TARGET from the other members one way | partition TARGET from the other members one-way | partition TARGET from the rest/others one way | block/drop messages/packets from TARGET to the other members":
      (target: FaultTarget) => oneWay(target, "others"),
    "partition the other members from TARGET one way | partition the other members from TARGET one-way | partition the rest/others from TARGET one way | block/drop messages/packets from the other members to TARGET":
      (target: FaultTarget) => ({ do: "cut", target, from: "others", only: "incoming" }),
    "heal | heal [all] network/partition/partitions": () => ({ do: "commands", commands: [{ type: "heal" }] }),
    "delay TARGET by TIME | slow [down] [network/link/links/line] [of] TARGET to TIME": slowLinks,
    "add TIME of latency to TARGET | add TIME [of] latency/delay to TARGET": (latency: Micros, target: FaultTarget) =>
      slowLinks(target, latency),
    "slow the disk of MEMBER to TIME | slow [down] disk [of/on] MEMBER to TIME": (
      target: FaultTarget,
      time: Micros,
    ) => {
      const fsync = requireDurationInRange(time, MS, FSYNC_MAX);
      return { do: "each", target, command: { type: "disk", quality: { ...disk, fsyncMin: fsync, fsyncMax: fsync } } };
    },
    "drop PERCENT of messages | drop/lose PERCENT [of] [all] messages/packets | PERCENT packet/message loss": (
      percent: number,
    ) => {
      const quality = { ...network, lossPerMillion: Math.round((percent * MILLION) / 100) };
      return { do: "commands", commands: [{ type: "network", quality }] };
    },
    "delay the request by TIME | delay/hold [that/its] request/call by/for TIME": (delay: Micros) => ({
      do: "delay-request",
      delay: requireDurationInRange(delay, MS),
    }),
    "delay the reply by TIME | delay/hold [back] [its] reply/response [back] by/for TIME": (delay: Micros) => ({
      do: "delay-reply",
      delay: requireDurationInRange(delay, MS),
    }),
    "isolate the caller's connection | isolate/cut [off] [its] connection": () => ({
      do: "isolate-worker",
      by: "connection",
    }),
    "isolate the caller's lease | isolate/cut [off] [its] lease": () => ({ do: "isolate-worker", by: "lease" }),
    "drop the reply | drop/lose [its] reply/response": () => ({ do: "drop-reply" }),
    "expire the lease of CLIENT | expire [all] leases of CLIENT | expire OWNER lease/leases": expire,
    "compact | compact [etcd] history/store/keyspace/revisions": () => ({
      do: "each",
      target: "leader",
      command: { type: "compact" },
    }),
  };
}

/** The faults that commands declare in their metadata. */
function commandForms(): Forms<Action> {
  const metadata: readonly Pick<CommandMetadata<never>, "phrases" | "generators">[] = Object.values(COMMANDS);
  const build =
    (command: CommandTemplate) =>
    (target: FaultTarget): Action =>
      command.type === "restart" ? { do: "restart", target } : { do: "each", target, command };
  return Object.fromEntries(
    metadata.flatMap(({ phrases = {} }) => Object.entries(phrases).map(([form, command]) => [form, build(command)])),
  );
}
