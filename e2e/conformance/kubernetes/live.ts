/** `conformance kubernetes --live COUNT [FIRST]` and `--record [NAME…]`. All programs share one real control plane. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { findEtcd } from "../etcd/installed.ts";
import { RealEtcd } from "../etcd/real-server.ts";
import { compareSeeds, recordAgain } from "../real-runs.ts";
import type { Installed } from "../real-system.ts";
import { ServerProcess } from "../server-process.ts";
import type { TraceLine } from "../trace-lines.ts";
import { programOf } from "./generator.ts";
import { REAL_KUBERNETES, RealApiServer } from "./real-server.ts";
import { buildElectors, recordProgram } from "./recorder.ts";
import type { KubeLine } from "./recording.ts";
import { differenceIn } from "./suite.ts";

type Recorder = (installed: Installed, program: readonly TraceLine[]) => Promise<readonly KubeLine[]>;

export async function live(args: readonly string[]): Promise<number> {
  const code = await withRecorder((recorded) =>
    compareSeeds(REAL_KUBERNETES, args, async (installed, seed) =>
      differenceIn(await recorded(installed, programOf(seed))),
    ),
  );
  return code ?? 0;
}

export async function record(args: readonly string[]): Promise<number> {
  return (await withRecorder((recorded) => recordAgain(REAL_KUBERNETES, args, recorded))) ?? 1;
}

/** @returns null, after printing the reason, if a prerequisite is missing */
async function withRecorder(work: (recorder: Recorder) => Promise<number>): Promise<number | null> {
  const hasGo = spawnSync("go", ["version"]).status === 0;
  if (!hasGo) process.stdout.write("skipped: client-go needs Go\n");
  const found = hasGo ? findEtcd() : null;
  if (found === null) return null;
  const etcd = await RealEtcd.start(found);
  const child = await ServerProcess.make();
  const server = new RealApiServer(child);
  let electors: Promise<string> | undefined;
  async function prepare(installed: Installed): Promise<string> {
    const built = buildElectors(join(child.folder, "electors"));
    await server.start(installed, etcd.url);
    return built;
  }
  try {
    return await work(async (installed, program) => {
      electors ??= prepare(installed);
      return recordProgram(server, await electors, program as readonly KubeLine[]);
    });
  } finally {
    await child.remove();
    await etcd.destroy();
  }
}
