/** The entry point of the test harnesses: `node scripts/test/harness.ts COMMAND …`. Commands are loaded on demand. */
import { UsageError } from "../../engine/node/usage.ts";

type Command = (args: readonly string[]) => Promise<number>;

const COMMANDS: Readonly<Record<string, () => Promise<Command>>> = {
  bench: async () => (await import("../bench/command.ts")).bench,
  conformance: async () => (await import("../../e2e/conformance/command.ts")).conformance,
  golden: async () => (await import("../../e2e/golden/command.ts")).golden,
  sim: async () => (await import("../../e2e/fuzz/command.ts")).sim,
  mutants: async () => (await import("../../e2e/mutants/command.ts")).mutants,
};

async function main([name, ...args]: readonly string[]): Promise<number> {
  const names = Object.keys(COMMANDS).join(", ");
  const load = name === undefined ? undefined : COMMANDS[name];
  try {
    if (load === undefined) throw new UsageError(`usage: COMMAND …, where COMMAND is one of: ${names}`);
    return await (await load())(args);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    process.stderr.write(`${error.message}\n`);
    return 2;
  }
}

process.exitCode = await main(process.argv.slice(2));
