/** Schemas, fuzz generators and UI strings for process lifecycle commands. */
import type { Command } from "../../command.ts";
import { isDown } from "../../sim-process.ts";
import type { MetadataTable } from "../entry.ts";
import { allMembers, pick, type RandomFault, type RandomFaultContext, someMember } from "../random-fault.ts";
import { processId, text } from "../ranges.ts";

export const LIFECYCLE_METADATA = {
  crash: {
    range: { process: processId() },
    phrases: { "crash MEMBER | kill MEMBER | kill -9 MEMBER | stop MEMBER | take down MEMBER": { type: "crash" } },
    generators: {
      crash: { weight: 4, always: true, commands: (fuzz) => [{ type: "crash", process: someMember(fuzz) }] },
    },
    calm: (fuzz) => [...allMembers(fuzz), ...fuzz.clients].map((process) => ({ type: "restart", process })),
    strings: {
      "command.crash": ["Crash", "宕机"],
      "fault.crashed": ["crashed", "已宕机"],
    },
  },
  stop: {
    range: { process: processId() },
    generators: { stop: { weight: 3, clusterOnly: true, isOptIn: true, commands: stopSome } },
    // A member that is still stopping would otherwise exit after the last repair.
    calm: ({ stopped }) =>
      stopped.splice(0).flatMap((process) => (["crash", "restart"] as const).map((type) => ({ type, process }))),
    strings: { "command.stop": ["Stop gracefully", "平滑停止"] },
  },
  restart: {
    range: { process: processId() },
    phrases: { "restart MEMBER | reboot MEMBER | start MEMBER | bring back MEMBER": { type: "restart" } },
    generators: { restart: { weight: 6, clusterOnly: true, always: true, commands: restartSome } },
    strings: { "command.restart": ["Restart", "重启"] },
  },
  pause: {
    range: { process: processId() },
    phrases: { "pause TARGET | freeze TARGET | suspend TARGET | hang TARGET": { type: "pause" } },
    generators: { pause: { weight: 3, commands: (fuzz) => [{ type: "pause", process: someMember(fuzz) }] } },
    calm: (fuzz) => allMembers(fuzz).map((process) => ({ type: "resume", process })),
    strings: {
      "command.pause": ["Pause", "停顿"],
      "fault.paused": ["paused", "已停顿"],
    },
  },
  resume: {
    range: { process: processId() },
    phrases: { "resume TARGET | unpause TARGET | unfreeze TARGET": { type: "resume" } },
    generators: {
      resume: {
        weight: 4,
        clusterOnly: true,
        always: true,
        commands: (fuzz) => [{ type: "resume", process: someMember(fuzz) }],
      },
    },
    strings: {
      "command.resume": ["Resume", "继续运行"],
      "fault.resumed": ["resumed", "继续"],
    },
  },
  spawn: {
    range: { process: processId() },
    generators: "it is generated as part of a membership change",
    strings: {
      "command.spawn": ["Start the machine", "启动机器"],
      "note.spawned": ["The machine {process} is started.", "机器 {process} 启动。"],
      "fault.spawned": ["started", "启动"],
    },
  },
  retire: {
    range: { process: processId() },
    generators: "the recovery phase could not restore its disk",
    strings: {
      "command.retire": ["Remove the machine", "移走这台机器"],
      "note.retired": ["The machine {process} is removed, with its disk.", "机器 {process} 连同磁盘被移走。"],
      "fault.retired": ["removed", "移走"],
    },
  },
  panic: {
    range: { process: processId(), message: text(1_000), stack: text(20_000) },
    generators: "the fuzzer looks for panics and does not inject them",
    strings: {
      "command.panic": ["Kill a hung process", "终止无响应的进程"],
      "note.panicked": ["{process} panicked: {message}", "{process} 异常终止：{message}"],
      "fault.panicked": ["panicked", "异常终止"],
    },
  },
} as const satisfies Partial<MetadataTable>;

function restartSome({ rng, members, clients }: RandomFault, sim: RandomFaultContext): readonly Command[] {
  const down = [...members, ...clients].filter((id) => isDown(sim.stateOf(id)));
  return down.length === 0 ? [] : [{ type: "restart", process: pick(rng, down) }];
}

function stopSome(fuzz: RandomFault): readonly Command[] {
  const process = someMember(fuzz);
  fuzz.stopped.push(process);
  return [{ type: "stop", process }];
}
