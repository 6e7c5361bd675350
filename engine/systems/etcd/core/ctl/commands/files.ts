/** Offline commands that read a database file: `snapshot status`, `hashkv` and `defrag --data-dir`. */
import { crc32c } from "../../../../../base/bytes.ts";
import { type Bytes, FROM_KEY, toArray } from "../../api/bytes.ts";
import type { EtcdState } from "../../state.ts";
import { settleFormat } from "../connect.ts";
import { command, type Ctl, EXIT } from "../ctl.ts";
import { databaseOf, stateOf } from "../snapshot-file.ts";

const missing = (path: string) => `stat ${path}: no such file or directory`;

/** Reads the file named by the first argument. */
function fileOf(ctl: Ctl): Bytes {
  const path = ctl.words[0] as string;
  return ctl.files.read(path) ?? ctl.fail(EXIT.error, missing(path));
}

function openStore(ctl: Ctl): EtcdState {
  const state = stateOf(fileOf(ctl), ctl.release);
  return typeof state === "string" ? ctl.fail(EXIT.error, state) : state;
}

export const status = command<never>({
  needs: "none",
  start: (ctl) => {
    if (ctl.words.length !== 1) ctl.fail(EXIT.badArgs, "snapshot status requires exactly one argument");
    if (ctl.tool === "etcdutl") fileOf(ctl);
    settleFormat(ctl);
    const { mvcc, clusterVersion: version } = openStore(ctl);
    const database = databaseOf(fileOf(ctl));
    // The real tool takes the revision from the last stored key version, so it reports 0 for an empty store.
    const revision = mvcc.changeCount === 0 ? 0 : mvcc.revision;
    const totalKeys = ctl.rules.liveKeysCounted
      ? mvcc.live({ key: "\0", rangeEnd: FROM_KEY }).length
      : mvcc.changeCount;
    ctl.show({
      type: "snapshot",
      status: { hash: crc32c(toArray(database)), revision, totalKeys, totalSize: database.length, version },
    });
    return ctl.exit();
  },
});

export const hashkv = command<never>({
  needs: "none",
  start: (ctl) => {
    settleFormat(ctl);
    const found = openStore(ctl).mvcc.hash(ctl.number("rev"));
    if ("message" in found) return ctl.fail(EXIT.error, found.message.replace("etcdserver: ", ""));
    ctl.show({ type: "file-hash", ...found });
    return ctl.exit();
  },
});

/** A directory written by `snapshot restore` has nothing to defragment. */
export const defrag = command<never>({
  needs: "none",
  start: (ctl) => {
    const folder = ctl.text("data-dir");
    const path = `${folder.replace(/(?<!\/)\/+$/, "")}/member/snap/db`;
    if (ctl.files.read(path) !== null) return ctl.exit();
    if (ctl.tool === "etcdutl")
      return ctl.fail(EXIT.error, `Failed to defragment etcd data[${folder}] (${missing(path)})`);
    return ctl.panic(`cannot open database at ${path} (open ${path}: no such file or directory)`);
  },
});
