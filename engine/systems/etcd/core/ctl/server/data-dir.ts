/** The data directory that `snapshot restore` writes in the console, and the disk image that a member starts from. */
import { ByteWriter, crc32c } from "../../../../../base/bytes.ts";
import { type ByteSequence, flatten } from "../../../../../base/spliced-bytes.ts";
import { NO_CONF } from "../../../../../raft/configuration.ts";
import type { NodeId } from "../../../../../raft/types.ts";
import { Deduplicator } from "../../../../../replica/deduplicator.ts";
import { encodeSnapshot, snapshotFileName } from "../../../../../replica/snapshot-file.ts";
import type { Launch } from "../../../../../bus/launch.ts";
import { Wal } from "../../../../../wal/wal.ts";
import { type Bytes, fromArray, fromText, toText } from "../../api/bytes.ts";
import { type ClusterMember, memberIdOf } from "../../cluster/membership.ts";
import { padToPages } from "../../member/maintenance.ts";
import type { EtcdRelease } from "../../releases.ts";
import type { Files } from "../../shell/files.ts";
import type { EtcdState } from "../../state.ts";
import { isForeign } from "../article.ts";
import { stateOf } from "../snapshot-file.ts";

const DATABASE = "/member/snap/db";
/** Holds the member's name, in place of the WAL's metadata. */
const LOG = "/member/wal/0000000000000000-0000000000000000.wal";
/** Exists once a machine has started from the directory. From then on that machine's disk is used. */
const HANDED_OVER = "/member/wal/0.tmp";

/** Keeps revisions within the safe integer range, with room for later writes. */
const BUMP_MAX = 1e13;

export interface Restore {
  /** The contents of the snapshot file. */
  readonly file: Bytes;
  readonly release: EtcdRelease;
  readonly name: string;
  /** Entries of the form `name=url`. */
  readonly initialCluster: readonly string[];
  /** A peer URL that names no machine here gets the first machine that is free. */
  readonly placesForeignPeers?: boolean;
  readonly token: string;
  /** The amount added to the revision. All earlier revisions are marked as compacted. */
  readonly bumpRevision: number;
}

export interface DataDir {
  readonly state: EtcdState;
  readonly own: ClusterMember;
  readonly isHandedOver: boolean;
}

/** @returns an error message if the snapshot is invalid; null once the directory has been written */
export function writeRestored(files: Files, folder: string, restore: Restore): string | null {
  const state = stateOf(restore.file, restore.release);
  if (typeof state === "string") return state;
  if (restore.bumpRevision > BUMP_MAX) return `--bump-revision can be ${BUMP_MAX} at most here`;
  state.membership.bootstrap(membersOf(restore));
  if (restore.bumpRevision > 0) state.mvcc.skip(restore.bumpRevision);
  files.write(within(folder, DATABASE), fromArray(padToPages(state.snapshot())));
  files.write(within(folder, LOG), fromText(restore.name));
  return null;
}

/** Reads a restored directory. Returns null if it does not exist, or an error message if it is corrupt. */
export function readRestored(files: Files, folder: string, release: EtcdRelease): DataDir | string | null {
  const [database, log] = [files.read(within(folder, DATABASE)), files.read(within(folder, LOG))];
  if (database === null || log === null) return null;
  const state = stateOf(database, release);
  if (typeof state === "string") return state;
  const own = state.membership.list().find(({ name }) => name === toText(log));
  if (own === undefined) return "the log belongs to no member of the database";
  return { state, own, isHandedOver: files.read(within(folder, HANDED_OVER)) !== null };
}

export function handOver(files: Files, folder: string): void {
  files.write(within(folder, HANDED_OVER), "");
}

/** The restored directories that no machine has started from yet. */
export function waitingFolders(files: Files): readonly string[] {
  return files
    .names()
    .filter((name) => name.endsWith(LOG))
    .map((name) => name.slice(0, -LOG.length))
    .filter((folder) => files.read(within(folder, HANDED_OVER)) === null);
}

/** As in etcd, the new cluster starts from a snapshot at term 1, whose index is the number of members. */
export function imageOf({ state, own }: DataDir): NonNullable<Launch["image"]> {
  const voters = state.membership.list().map(({ node }) => node);
  const last = { term: 1, index: voters.length };
  const out = new ByteWriter();
  new Deduplicator().snapshot(out);
  out.raw(state.snapshot());
  const data = out.take();
  const snapshot = encodeSnapshot({ last, conf: { ...NO_CONF, voters: voters.toSorted() }, data });
  const files = [{ name: snapshotFileName(last), bytes: flatten(snapshot) }];
  const append = (name: string, bytes: ByteSequence): void => void files.push({ name, bytes: flatten(bytes).slice() });
  const wal = new Wal(own.node, { append, truncate: () => {}, remove: () => {} });
  wal.write({ hardState: { term: last.term, vote: null, commit: last.index }, entries: [], snapshot: last });
  return { cluster: `${state.membership.clusterId}/${crc32c(data)}`, files };
}

/** The machine name in a peer URL; localhost means n1. A URL of another form is returned unchanged. */
export function machineAt(url: string): string {
  const host = /^http:\/\/([^/:]+):2380$/u.exec(url)?.[1] ?? url;
  return host === "localhost" || host === "127.0.0.1" ? "n1" : host;
}

function membersOf({ initialCluster, token, placesForeignPeers }: Restore): readonly ClusterMember[] {
  const urls = new Map<string, readonly string[]>();
  for (const member of initialCluster) {
    const at = member.indexOf("=");
    urls.set(member.slice(0, at), [...(urls.get(member.slice(0, at)) ?? []), member.slice(at + 1)]);
  }
  const named = Array.from(urls.values(), ([url = ""]) =>
    machineAt(placesForeignPeers ? url.replace(/^https:/, "http:") : url),
  );
  const free = Array.from(urls, (_, i) => `n${i + 1}`).filter((machine) => !named.includes(machine));
  return Array.from(urls, ([name, peerUrls], i) => {
    const isPlaced =
      placesForeignPeers === true &&
      !/^n\d+$/.test(named[i] ?? "") &&
      isForeign(peerUrls[0]?.replace(/^https?:\/\//, "") ?? "");
    const node = (isPlaced ? free.shift() : named[i]) as NodeId;
    const clientUrls = [`http://${node}:2379`];
    return { id: memberIdOf(peerUrls, token), name, peerUrls, clientUrls, isLearner: false, node };
  });
}

function within(folder: string, file: string): string {
  return folder.replace(/(?<!\/)\/+$/u, "") + file;
}
