/** What hosts load: `lockstep.js` and `lockstep-reveal.js` for a script tag, and `sdk/` with its types for the package's exports. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { gzipSync } from "node:zlib";
import { bundle, nodeProgram, write } from "./bundled.mjs";
import { giveUp, ROOT, runPackage, say, TOOLS } from "./programs.mjs";

/** Gzip bytes of the SDK and the element together. */
const BYTES_MAX = 3_000;
const MODULES = ["protocol", "embed", "element", "reveal"];

/**
 * @param {string} site
 * @param {(words: string) => void} complain
 */
export async function writeSdk(site, complain) {
  write(join(site, "lockstep.js"), await classic("app/sdk/script.ts"));
  write(join(site, "lockstep-reveal.js"), await classic("app/sdk/reveal-script.ts"));
  await writeModules(join(site, "sdk"));
  const bytes = gzipSync(readFileSync(join(site, "lockstep.js")), { level: 9 }).length;
  say(`dist/lockstep.js: ${bytes} bytes, of ${BYTES_MAX} allowed (gzip)`);
  if (bytes > BYTES_MAX) complain("lockstep.js is too large");
}

/**
 * The byte order mark keeps its Chinese whole in a page of another encoding, whatever the host's headers say.
 *
 * @param {string} entry
 */
async function classic(entry) {
  return `\uFEFF${await bundle(entry, false)}`;
}

/** @param {string} folder */
async function writeModules(folder) {
  const flags =
    "--ignoreConfig --noResolve --noCheck --declaration --rewriteRelativeImportExtensions --target es2022 --module esnext";
  const sources = MODULES.map((name) => join(ROOT, `app/sdk/${name}.ts`));
  const { code } = await runPackage(TOOLS.tsc, [...flags.split(" "), "--outDir", folder, ...sources]);
  if (code !== 0) giveUp("the SDK was not built: see above");
  const { CommandSchema } = await import(pathToFileURL(await nodeProgram("engine/sim/commands/schema.ts")).href);
  write(
    join(folder, "command.d.ts"),
    `export type Command =\n  ${CommandSchema.options.map(typeOf).join("\n  | ")};\n`,
  );
}

/**
 * A schema as a type, so that the SDK's types need neither the engine nor valibot.
 *
 * @typedef {{ type: string, entries: Record<string, Schema>, options: Schema[], item: Schema, wrapped: Schema, literal: unknown }} Schema
 * @param {Schema} schema
 * @returns {string}
 */
function typeOf({ type, entries, options, item, wrapped, literal }) {
  if (["string", "number", "boolean"].includes(type)) return type;
  if (type === "literal") return JSON.stringify(literal);
  if (type === "picklist") return options.map((option) => JSON.stringify(option)).join(" | ");
  if (type === "variant" || type === "union") return options.map(typeOf).join(" | ");
  if (type === "array") return `ReadonlyArray<${typeOf(item)}>`;
  if (wrapped !== undefined) return typeOf(wrapped) + (type === "nullable" ? " | null" : "");
  if (entries === undefined) return "unknown";
  const fields = Object.entries(entries).map(
    ([name, field]) => `${name}${field.type.endsWith("optional") ? "?" : ""}: ${typeOf(field)}`,
  );
  return `{ ${fields.join("; ")} }`;
}
