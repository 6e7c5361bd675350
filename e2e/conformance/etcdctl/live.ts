/**
 * `conformance etcdctl --live [COUNT [FIRST]] [--release X]`: runs random sessions on the real and the simulated
 * etcdctl and compares the output, including the full help texts.
 */
import { releaseOf } from "../../../engine/node/release.ts";
import { UsageError } from "../../../engine/node/usage.ts";
import { takeOption, runTwoAtATime } from "../etcd/options.ts";
import { randomSession } from "./generator.ts";
import { findTools, recordSession } from "./real-environment.ts";
import { replaySimulated } from "./suite.ts";

export { record } from "./record.ts";

/** @returns the exit code */
export async function live(args: readonly string[]): Promise<number> {
  const rest = [...args];
  const release = takeOption(rest, "release");
  const [count = 20, first = 1] = rest.map(Number);
  if (rest.length > 2 || !Number.isSafeInteger(count) || !Number.isSafeInteger(first) || count < 1 || first < 0)
    throw new UsageError("usage: conformance etcdctl --live [COUNT [FIRST]] [--release X]");
  const etcd = findTools(release);
  if (etcd === null) return 0;
  process.stderr.write(
    `${count} sessions for the real etcdctl ${etcd.version} and the simulated ${releaseOf(etcd.version)}\n`,
  );
  let failed = 0;
  await runTwoAtATime(
    Array.from({ length: count }, (_, i) => randomSession(first + i)),
    async (session) => {
      const compare = () => recordSession(etcd, session).then(replaySimulated).catch(String);
      // Retry once, because a real command can time out on a busy machine.
      const difference = (await compare()) === null ? null : await compare();
      if (difference === null) return;
      failed += 1;
      process.stdout.write(`FAILED ${session.head.session}: ${difference}\n`);
    },
  );
  process.stdout.write(`${count - failed} passed, ${failed} failed\n`);
  return failed === 0 ? 0 : 1;
}
