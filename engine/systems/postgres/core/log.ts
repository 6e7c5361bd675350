/** The write-ahead log (WAL): one checksummed line per commit. An LSN (log sequence number) is a count of commits. */
import { crc32c, utf8Decode, utf8Encode } from "../../../base/bytes.ts";
import type { DiskFile, Out } from "../../../bus/process.ts";
import type { Redo } from "./heap.ts";

export interface Commit {
  /** Each promotion starts a new timeline. */
  readonly timeline: number;
  readonly changes: readonly Redo[];
}

export interface LogState {
  readonly commits: readonly Commit[];
  readonly flushed: number;
  /** The LSN that each fsync in progress covers. */
  readonly syncing: readonly number[];
}

const FILE = "pg_wal";
const NEWLINE = 10;
const CHECKSUM_LENGTH = 8;
const checksumOf = (bytes: Uint8Array): string => (crc32c(bytes) >>> 0).toString(16).padStart(CHECKSUM_LENGTH, "0");

function lineOf(commit: Commit): Uint8Array {
  const text = JSON.stringify(commit);
  return utf8Encode(`${checksumOf(utf8Encode(text))}${text}\n`);
}

export class Log {
  state: LogState = { commits: [], flushed: 0, syncing: [] };
  readonly #out: Out;

  constructor(out: Out) {
    this.#out = out;
  }

  /** Recovery stops at the first torn or corrupt record. */
  recover(files: readonly DiskFile[]): void {
    const bytes = files.find(({ name }) => name === FILE)?.bytes ?? new Uint8Array();
    const commits: Commit[] = [];
    let at = 0;
    for (let end = bytes.indexOf(NEWLINE); end >= 0; end = bytes.indexOf(NEWLINE, at)) {
      const body = bytes.subarray(at + CHECKSUM_LENGTH, end);
      if (String.fromCharCode(...bytes.subarray(at, at + CHECKSUM_LENGTH)) !== checksumOf(body)) break;
      commits.push(JSON.parse(utf8Decode(body)) as Commit);
      at = end + 1;
    }
    if (at < bytes.length) this.#out.truncate(FILE, at);
    this.state = { commits, flushed: commits.length, syncing: [] };
  }

  append(added: readonly Commit[]): number {
    const commits = [...this.state.commits, ...added];
    for (const commit of added) this.#out.append(FILE, lineOf(commit));
    this.#out.sync(commits.length);
    this.state = { ...this.state, commits, syncing: [...this.state.syncing, commits.length] };
    return commits.length;
  }

  onSynced(): void {
    const [flushed = 0, ...syncing] = this.state.syncing;
    this.state = { ...this.state, flushed, syncing };
  }

  rewind(to: number): void {
    const { flushed, syncing } = this.state;
    const commits = this.state.commits.slice(0, to);
    this.#out.truncate(
      FILE,
      commits.reduce((sum, commit) => sum + lineOf(commit).length, 0),
    );
    this.state = { commits, flushed: Math.min(flushed, to), syncing: syncing.map((lsn) => Math.min(lsn, to)) };
  }

  /** Returns each timeline in the WAL with the LSN at which it ends. */
  history(): [timeline: number, end: number][] {
    return [...new Map(this.state.commits.map(({ timeline }, i) => [timeline, i + 1]))];
  }
}
