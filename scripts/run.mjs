/**
 * The entry point of the npm scripts: `node scripts/run.mjs NAME ARGS…` calls `main` of `scripts/NAME.ts`.
 * Imports are dynamic so that the Node check comes before any new syntax, and the install before any package.
 */
import { exitWith } from "../bin/errors.mjs";
import { checkNode } from "../bin/node-version.mjs";

async function run() {
  checkNode();
  const [name = "", ...args] = process.argv.slice(2);
  // npm runs the package script during its own install, so that script decides for itself.
  if (name !== "package") (await import("./lib/install.ts")).prepareCheckout();
  const { main } = await import(`./${name}.ts`);
  // pnpm passes the separator of `pnpm start -- --gateway` on to the script.
  await main(args.filter((arg) => arg !== "--"));
}

run().catch(exitWith);
