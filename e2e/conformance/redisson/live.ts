/** `conformance redisson --live COUNT [FIRST]` and `--record [NAME…]`. */
import { spawnSync } from "node:child_process";
import { mkdtempSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { compareSeeds, recordAgain } from "../real-runs.ts";
import { findServer, type Installed } from "../real-system.ts";
import { REAL_REDIS } from "../redis/installed.ts";
import type { TraceLine } from "../trace-lines.ts";
import { programOf } from "./generator.ts";
import { compile, Jvm, REAL_REDISSON } from "./jvm.ts";
import { type RedissonEnvironment, RedissonRecorder } from "./recorder.ts";
import type { RedissonRecording } from "./recording.ts";
import { differenceIn } from "./suite.ts";

const AT_ONCE = 20;

type Recorder = (library: Installed, program: readonly TraceLine[]) => Promise<RedissonRecording>;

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
  let environment: RedissonEnvironment | undefined;
  try {
    return await work((library, program) => {
      const classPath = environment?.classPath ?? compile(library, folder);
      environment ??= { redis, classPath, jvm: new Jvm(classPath), preparing: 0 };
      return new RedissonRecorder(environment, program as RedissonRecording).record();
    });
  } finally {
    environment?.jvm.signal("SIGKILL");
    await rm(folder, { recursive: true, force: true });
  }
}
