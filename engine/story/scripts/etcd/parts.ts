import { SECOND } from "../../../base/units.ts";
import type { ProcessId } from "../../../bus/command.ts";
import { atMs, C1, cluster, type StoryCommand } from "../../../run/cases/case.ts";

/** Three members with etcd's defaults, and a console. n1 leads when the story begins. */
export const ETCD = {
  spec: cluster(5, { system: "etcd", timing: "etcd", preVote: true, clients: 0, etcd: { console: true } }),
  startsAt: 4 * SECOND,
  branches: {},
};

export function etcdctl(ms: number, args: string, terminal: ProcessId = C1): StoryCommand {
  return atMs(ms, { type: "console", client: terminal, input: { do: "line", text: `etcdctl ${args}` } });
}
