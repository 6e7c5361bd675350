/**
 * Builds the embedding SDK: `lockstep.js` and `lockstep-reveal.js` for script tags, and `sdk/` with its types for the
 * package's exports.
 */
import { join } from "node:path";
import { playerFileOf, SCRIPTS_PATH } from "../../app/shared/player/files.ts";
import { UserError } from "../../bin/errors.mjs";
import { CommandSchema } from "../../engine/bus/commands/schema.ts";
import { ROOT, write } from "../lib/files.ts";
import { runPackage, TOOLS } from "../lib/process.ts";
import { bundleScript } from "../vite/bundle.ts";
import { SMALLEST_GIF } from "./hosting.ts";
import type { Job } from "./targets.ts";

const MODULES = ["protocol", "failures", "embed", "element", "slide", "reveal", "react"];

export async function buildSdk({ files }: Job) {
  const scripts = Object.entries({
    "lockstep.js": Buffer.from(await classic("app/sdk/script.ts")),
    "lockstep-reveal.js": Buffer.from(await classic("app/sdk/reveal-script.ts")),
    "player/here.gif": SMALLEST_GIF,
  });
  for (const [path, content] of scripts) write(join(files, path), content);
  const encoded = Object.fromEntries(scripts.map(([path, content]) => [path, content.toString("base64")]));
  write(join(files, SCRIPTS_PATH), playerFileOf(SCRIPTS_PATH, encoded));
  await writeModules(join(files, "sdk"));
}

/**
 * The byte order mark keeps the Chinese text intact in a page with another encoding, whatever the host's headers say.
 */
async function classic(entry: string) {
  return `\uFEFF${await bundleScript(entry)}`;
}

async function writeModules(folder: string) {
  const flags =
    "--ignoreConfig --noResolve --noCheck --declaration --rewriteRelativeImportExtensions --target es2022 --module esnext";
  const sources = MODULES.map((name) => join(ROOT, `app/sdk/${name}.ts`));
  const { code, output } = await runPackage(TOOLS.tsc, [...flags.split(" "), "--outDir", folder, ...sources], {
    output: "keep",
  });
  if (code !== 0) throw new UserError(output);
  write(
    join(folder, "command.d.ts"),
    `export type StageCommand =\n  ${(CommandSchema as unknown as Schema).options.map(typeOf).join("\n  | ")};\n`,
  );
}

interface Schema {
  type: string;
  entries: Record<string, Schema>;
  options: Schema[];
  item: Schema;
  wrapped: Schema;
  literal: unknown;
}

/** A schema as a type, so that the SDK's types need neither the engine nor valibot. */
function typeOf({ type, entries, options, item, wrapped, literal }: Schema): string {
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
