/** Command lines for backup, restore, rejoining and filling the quota. The UI's buttons type them into the console. */
import type { EtcdRelease } from "../../releases.ts";
import { quoteWord } from "../../shell/grammar.ts";
import { toolRulesOf } from "../rules.ts";

/** The revision bump that etcd's guide suggests: more than a busy cluster writes in a week. */
const BUMP = 1_000_000_000;
/** The largest quota that can be filled; more would take too long in the browser. */
export const FILLED_BYTES_MAX = 2_100_000;

export function saveLine(machine: string): string {
  return `snapshot save ${machine}.db --endpoints=${machine}:2379`;
}

export function restoresWithBump(release: EtcdRelease): boolean {
  return toolRulesOf(release).etcdutl;
}

interface Restoring {
  readonly file: string;
  readonly folder: string;
  readonly machine: string;
  readonly bump: boolean;
}

/** The command line that restores a single-member cluster. */
export function restoreLine(release: EtcdRelease, { file, folder, machine, bump }: Restoring): string {
  const url = `http://${machine}:2380`;
  return [
    `${toolRulesOf(release).etcdutl ? "etcdutl" : "etcdctl"} snapshot restore ${quoteWord(file)} --data-dir=${quoteWord(folder)}`,
    `--name=${machine} --initial-cluster=${machine}=${url} --initial-advertise-peer-urls=${url}`,
    ...(bump && restoresWithBump(release) ? [`--bump-revision=${BUMP} --mark-compacted`] : []),
  ].join(" ");
}

export function joinLine(machine: string): string {
  const add = `member add ${machine} --peer-urls=http://${machine}:2380`;
  return `${add} && etcd --name=${machine} --initial-cluster-state=existing`;
}

/** The command line that overwrites one key until a put fails. History fills the database, so compaction helps. */
export function fillLine(quotaBytes: number): string {
  const start = "0123456789abcdef";
  // The value ends up between a sixteenth and an eighth of the quota.
  const doublings = Math.max(0, Math.floor(quotaBytes / 8 / start.length).toString(2).length - 1);
  const puts = Array.from({ length: 20 }, () => "put filler $V");
  return `V=${start}; ${"V=$V$V; ".repeat(doublings)}${puts.join(" && ")}`;
}
