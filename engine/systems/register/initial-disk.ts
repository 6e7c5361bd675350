/** Writes a member's initial log as a WAL. The member recovers it at boot, so the trace and the checks see it too. */
import { ByteWriter } from "../../base/bytes.ts";
import { flatten } from "../../base/spliced-bytes.ts";
import type { LogEntry, NodeId } from "../../raft/types.ts";
import { writeEnvelope } from "../../replica/envelope.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { DiskFile } from "../../bus/process.ts";
import { Wal } from "../../wal/wal.ts";

/** No member has this name, so none takes an initial entry for one of its own requests. */
const ORIGIN = "past" as NodeId;

/** An entry of term 4 writes the value "t4". */
function entryOf(term: number, index: number): LogEntry {
  const out = new ByteWriter();
  out.text(`t${term}`);
  writeEnvelope(out, { origin: ORIGIN, incarnation: term, serial: index }, out.take());
  return { term, index, type: "normal", data: out.take() };
}

/** @param term the highest term in any member's log. Every member starts in it, so that no term is led a second time */
export function initialDisk(id: ProcessId, log: readonly number[], term: number): DiskFile[] {
  const files: DiskFile[] = [];
  const wal = new Wal(id as string as NodeId, {
    append: (name, bytes) => void files.push({ name, bytes: flatten(bytes).slice() }),
    truncate() {},
    remove() {},
  });
  const entries = log.map((one, i) => entryOf(one, i + 1));
  wal.write({ hardState: { term, vote: null, commit: 0 }, entries, snapshot: null });
  return files;
}
