/** `conformance redisson --live COUNT [FIRST]` and `--record [NAME…]`. */
import { spawnSync } from "node:child_process";
import { mkdtempSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { compareSeeds, recordAgain } from "../real-runs.ts";
import { findServer, type Installed } from "../real-system.ts";
import { REAL_REDIS } from "../redis/installed.ts";
import type { Line } from "../trace-lines.ts";
import { programOf } from "./generator.ts";
import { compile, Jvm, REAL_REDISSON } from "./jvm.ts";
import { type Bench, Take } from "./recorder.ts";
import type { Recording } from "./recording.ts";
import { differenceIn } from "./suite.ts";

const AT_ONCE = 20;

type Recorder = (library: Installed, program: readonly Line[]) => Promise<Recording>;

export async function live(args: readonly string[]): Promise<number> {
  const code = await withRecorder((recorded) =>
    compareSeeds(
      REAL_REDISSON,
      args,
      async (library, seed) => {
        const program = programOf(seed);
        const difference = differenceIn(await recorded(library, program));
        return difference === null ? null : `${JSON.stringify(program)}\n${difference}`;
      },
      AT_ONCE,
    ),
  );
  return code ?? 0;
}

export async function record(args: readonly string[]): Promise<number> {
  return (await withRecorder((recorded) => recordAgain(REAL_REDISSON, args, recorded))) ?? 1;
}

/** @returns null, after printing the reason, if a prerequisite is missing */
async function withRecorder(work: (recorder: Recorder) => Promise<number>): Promise<number | null> {
  const hasJdk = spawnSync("javac", ["-version"]).status === 0;
  if (!hasJdk) process.stdout.write("skipped: Redisson needs a JDK\n");
  const redis = hasJdk ? findServer(REAL_REDIS, REAL_REDIS.newest) : null;
  if (redis === null) return null;
  const folder = mkdtempSync(join(tmpdir(), "lockstep-redisson-"));
  let bench: Bench | undefined;
  try {
    return await work((library, program) => {
      const classPath = bench?.classPath ?? compile(library, folder);
      bench ??= { redis, classPath, jvm: new Jvm(classPath), preparing: 0 };
      return new Take(bench, program as Recording).record();
    });
  } finally {
    bench?.jvm.signal("SIGKILL");
    await rm(folder, { recursive: true, force: true });
  }
}
