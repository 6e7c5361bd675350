/** Process lifecycle commands: crash, stop, restart, pause, resume, and adding or removing a machine. */
import { isDown } from "../sim-process.ts";
import { known, machine, member, unless, up, valid } from "./checks.ts";
import type { Handlers } from "./entry.ts";

declare module "../command.ts" {
  interface Commands {
    crash: { process: ProcessId };
    /** Sends SIGTERM. The process goes on until it exits by itself, and is then down as after a crash. */
    stop: { process: ProcessId };
    restart: { process: ProcessId };
    pause: { process: ProcessId };
    resume: { process: ProcessId };
    /** Starts a new machine with an empty disk. It joins the cluster only through a membership change. */
    spawn: { process: ProcessId };
    /** Removes a machine and its disk. */
    retire: { process: ProcessId };
    /**
     * The process threw or hung, as reported by its worker or the watchdog. Recorded because it depends on real time.
     */
    panic: { process: ProcessId; message: string; stack: string };
  }
}

export const LIFECYCLE = {
  crash: {
    check: ({ process }, sim) => up(process, sim),
    execute({ process }, { core, machines }) {
      const proc = core.processOf(process);
      core.emit(proc, { type: "crashed", lostBytes: machines.goDown(proc, "crashed") });
    },
    combine: (active, process) => active[0] ?? { type: "restart", process },
    notes: { crashed: "harm" },
  },
  stop: {
    check: ({ process }, sim) =>
      up(process, sim) ??
      valid(sim.core.processOf(process).spec.stopsGracefully === true, "process", "cannot-stop-gracefully"),
    execute: (command, { machines }) => machines.ask(command.process, command),
  },
  restart: {
    check: ({ process }, sim) =>
      known(process, sim) ?? unless(isDown(sim.core.processOf(process).state), { rule: "already-running", process }),
    execute: ({ process }, { core, machines }) => machines.restart(core.processOf(process)),
  },
  pause: {
    check: ({ process }, sim) =>
      up(process, sim) ?? unless(sim.core.processOf(process).state !== "paused", { rule: "already-paused", process }),
    execute({ process }, { core }) {
      const proc = core.processOf(process);
      proc.state = "paused";
      proc.clock.pause(core.now);
      core.emit(proc, { type: "paused" });
    },
    combine: (active, process) => active[0] ?? { type: "resume", process },
    notes: { paused: "harm" },
  },
  resume: {
    check: ({ process }, sim) =>
      known(process, sim) ?? unless(sim.core.processOf(process).state === "paused", { rule: "not-paused", process }),
    execute: ({ process }, { core, machines }) => machines.resume(core.processOf(process)),
    notes: { resumed: "fault" },
  },
  spawn: {
    check: ({ process }, sim) =>
      machine(process, sim) ??
      unless(sim.core.processOf(process).state === "absent", { rule: "already-present", process }),
    execute: ({ process }, { core, machines }) => machines.spawn(core.processOf(process)),
    notes: { spawned: "fault" },
  },
  retire: {
    check: ({ process }, sim) => member(process, sim),
    execute: ({ process }, { core, machines }) => machines.retire(core.processOf(process)),
    notes: { retired: "harm" },
  },
  panic: {
    check: ({ process }, sim) => up(process, sim),
    execute: (command, { core, machines }) => machines.panic(core.processOf(command.process), command),
    notes: { panicked: "harm" },
  },
} as const satisfies Partial<Handlers>;
