/** Emits the trace events for an applied command. */
import { unreachable } from "../../../base/assert.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { ZooKeeperServerEvent } from "./events.ts";
import type { ZkApplyResult } from "./machine.ts";
import type { Tree } from "./tree.ts";

type Emit = (event: ZooKeeperServerEvent) => void;

/** @param member the member whose client sent the command */
export function emitApplied(emit: Emit, tree: Tree, member: ProcessId, applied: ZkApplyResult): void {
  switch (applied.type) {
    case "opened": {
      const { zxid, timeout, credentials } = applied;
      return emit({ type: "session-opened", session: credentials.session, zxid, timeout, member });
    }
    case "renewed":
      if (!applied.ok || applied.from === null || applied.from === member) return;
      return emit({ type: "session-moved", session: applied.session, from: applied.from, to: member });
    case "written":
    case "cleaned":
      return emitChanges(emit, tree, applied);
    case "ended":
      emitChanges(emit, tree, applied);
      if (applied.zxid === null) return;
      return emit({
        type: applied.why === "expired" ? "session-expired" : "session-closed",
        session: applied.session,
        zxid: applied.zxid,
        ephemerals: applied.changes.map(({ path }) => path),
      });
    case "synced":
    case "passed-over":
      return;
    default:
      return unreachable(applied);
  }
}

function emitChanges(
  emit: Emit,
  tree: Tree,
  applied: ZkApplyResult & { readonly type: "written" | "ended" | "cleaned" },
): void {
  const { zxid, changes } = applied;
  if (zxid === null) return;
  for (const { type, path } of changes) {
    const found = type === "NodeDeleted" ? null : tree.dataOf(path);
    // A node that one multi both created and deleted no longer exists.
    const { data, stat } = found ?? { data: "", stat: null };
    if (type === "NodeCreated") emit({ type: "znode-created", path, zxid, data, owner: stat?.ephemeralOwner ?? null });
    else if (type === "NodeDataChanged") emit({ type: "znode-changed", path, zxid, data });
    else emit({ type: "znode-deleted", path, zxid, session: applied.type === "ended" ? applied.session : null });
  }
}
