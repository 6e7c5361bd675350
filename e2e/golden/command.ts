/**
 * `npm run golden`: writes the missing golden files for the current engine and hash recipe. It never overwrites one.
 */
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { relative } from "node:path";
import { folderOf, goldenRuns, hashesFile, replay, runsFile } from "./golden.ts";
import { KINDS } from "./kinds.ts";
import { UsageError } from "../../engine/node/usage.ts";

export async function golden(args: readonly string[]): Promise<number> {
  if (args.length > 0) throw new UsageError("usage: golden");
  mkdirSync(folderOf(), { recursive: true });
  await Promise.all(
    Object.entries(KINDS).map(async ([kind, make]) => {
      await writeOnce(runsFile(kind), async () => {
        const lines = make().map(async (made) => {
          const run = await made;
          return JSON.stringify({ ...run, facts: (await replay(run)).facts });
        });
        return (await Promise.all(lines)).join("\n");
      });
      await writeOnce(hashesFile(kind), async () => {
        const hashes = goldenRuns(kind).map(async (run) => [run.name, (await replay(run)).hash]);
        return JSON.stringify(Object.fromEntries(await Promise.all(hashes)), null, 2);
      });
    }),
  );
  return 0;
}

async function writeOnce(path: string, text: () => Promise<string>): Promise<void> {
  const isThere = existsSync(path);
  if (!isThere) writeFileSync(path, `${await text()}\n`);
  process.stdout.write(`${isThere ? "kept   " : "written"} ${relative(".", path)}\n`);
}
