/** Builds a process's `Out` interface, which routes each effect to the network, disk or scheduler. */
import type { SimContext } from "./context.ts";
import type { Launcher } from "./launcher.ts";
import type { Out } from "./process.ts";
import type { SimProcess } from "./sim-process.ts";

export function outOf(self: () => SimProcess, { core, traffic, machines }: SimContext, launcher: Launcher): Out {
  return {
    send: (to, message) => traffic.send(self(), to, message),
    wake: (awake, timers) => {
      const proc = self();
      if (core.isTracing) proc.timers.run(awake, timers, proc.clock.state().paused, core.cause);
      machines.setWake(proc, awake);
    },
    append: (file, bytes) => {
      self().disk.append(file, bytes);
      if (core.isTracing) core.emit(self(), { type: "wrote", file, bytes: bytes.length });
    },
    truncate: (file, length) => {
      const bytes = self().disk.size(file) - length;
      self().disk.truncate(file, length);
      core.emit(self(), { type: "truncated-file", file, bytes });
    },
    remove: (file) => {
      const bytes = self().disk.size(file);
      self().disk.remove(file);
      core.emit(self(), { type: "removed-file", file, bytes });
    },
    sync: (token) => machines.sync(self(), token),
    open: (connection, to) => traffic.connections.open(connection, self(), core.processOf(to)),
    transmit: (connection, data) => traffic.connections.transmit(connection, self(), data),
    close: (connection) => traffic.connections.close(connection, self()),
    probe: (connection) => traffic.connections.probe(connection, self()),
    forward: (to, message, mode) => launcher[mode === "each" ? "broadcast" : "forward"](self(), to, message),
    launch: (launch) => launcher.request(self(), launch),
    exit: () => launcher.exit(self()),
    emit: core.isTracing ? (event) => void core.emit(self(), event) : null,
  };
}
