import type { Run } from "../run.ts";
import type { Harm } from "./story.ts";

/** Whether the harm is to be seen where the run stands. */
export function isDone(harm: Harm, run: Run): boolean {
  const { members: all = [], clients = [], logs = {}, reigns } = run.keyframe();
  // One that is down holds nothing, and would differ from everybody.
  const members = all.filter(({ liveness }) => liveness === "running");
  const led = reigns?.reigns ?? [];
  switch (harm.type) {
    case "two-leaders-of-a-term":
      return led.some(({ leader, term }) => led.some((other) => other.term === term && other.leader !== leader));
    case "no-leader":
      return led.length === 0;
    case "leader-deposed":
      return led.length > 1;
    case "lost-write": {
      const newest = members.filter(({ role }) => role === "leader").sort((a, b) => b.term - a.term)[0];
      const cells = newest === undefined ? [] : (logs[newest.id]?.cells ?? []);
      const done = clients.some(({ writes }) =>
        writes.some(({ value, outcome }) => value === harm.value && outcome === "done"),
      );
      return done && newest !== undefined && !cells.some(({ label }) => label === harm.value);
    }
    case "machines-differ":
      return members.some((one) => members.some((other) => one.applied === other.applied && one.value !== other.value));
    case "stale-read":
      return clients.some(({ reads, writes }) =>
        reads.some(({ request, outcome, value }) => {
          const before = writes.filter((write) => write.outcome === "done" && write.request < request);
          return outcome === "done" && value === harm.value && before.at(-1)?.value !== value;
        }),
      );
  }
}
