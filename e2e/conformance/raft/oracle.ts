/** Runs scripts on the real go.etcd.io/raft, through the Go program in `oracle/`. */
import { spawnSync } from "node:child_process";
import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { removeSync } from "../remove.ts";

/** A command of a script, and its input. */
export interface ScriptCommand {
  readonly text: string;
  readonly input: string;
}

const TIMEOUT_MS = 10_000;
const OUTPUT_MAX = 100_000_000;

export class RaftLibraryOracle {
  readonly #folder: string;

  private constructor(folder: string) {
    this.#folder = folder;
  }

  /**
   * Deletes the module sources after the build. They include the library's own transcripts, which are held out from the
   * development of this Raft so that they remain an independent test.
   *
   * @returns the oracle, or why it could not be built
   */
  static build(): RaftLibraryOracle | string {
    if (spawnSync("go", ["version"]).status !== 0) return "no Go is installed";
    const folder = mkdtempSync(join(tmpdir(), "lockstep-raft-"));
    const packages = join(folder, "packages");
    const { status, stderr } = spawnSync(
      "go",
      ["build", "-trimpath", "-modcacherw", "-o", join(folder, "oracle"), "."],
      {
        cwd: join(import.meta.dirname, "oracle"),
        env: { ...process.env, GOMODCACHE: packages },
        encoding: "utf8",
      },
    );
    removeSync(packages);
    if (status === 0) return new RaftLibraryOracle(folder);
    removeSync(folder);
    return `go.etcd.io/raft can't be built here: ${stderr.trim().split("\n").at(-1)}`;
  }

  /** The output of each command, up to the one at which the library panics or hangs. */
  answers(script: readonly ScriptCommand[]): readonly string[] {
    const { status, stdout } = spawnSync(join(this.#folder, "oracle"), {
      input: JSON.stringify(script),
      encoding: "utf8",
      timeout: TIMEOUT_MS,
      maxBuffer: OUTPUT_MAX,
    });
    return status === 0 ? (JSON.parse(stdout) as readonly string[]).map(collapseSpaces) : [];
  }

  remove(): void {
    removeSync(this.#folder);
  }
}

/** Go's protobuf doubles the spaces of its text format in some builds, to stop programs from relying on it. */
function collapseSpaces(answer: string): string {
  return answer.replaceAll(/ConfState .*; should never happen/g, (line) => line.replaceAll("  ", " "));
}
