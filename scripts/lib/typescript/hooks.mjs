/**
 * Node's module hooks for our TypeScript. Dozens of test processes each load hundreds of the engine's modules. Every
 * import names its file in full, so these hooks search for nothing, and need half the time of a general loader.
 */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { transformSync } from "rolldown/utils";

const TYPESCRIPT = /\.tsx?$/;

/** @type {import("node:module").ResolveHookSync} */
export function resolve(specifier, context, next) {
  if (!specifier.startsWith(".") || !TYPESCRIPT.test(specifier)) return next(specifier, context);
  return { url: new URL(specifier, context.parentURL).href, format: "module", shortCircuit: true };
}

/** @type {import("node:module").LoadHookSync} */
export function load(url, context, next) {
  if (!TYPESCRIPT.test(url)) return next(url, context);
  const path = fileURLToPath(url);
  const options = { tsconfig: false, sourcemap: true, typescript: { onlyRemoveTypeImports: true } };
  const { code, map, errors } = transformSync(path, readFileSync(path, "utf8"), options);
  if (errors[0] !== undefined) throw errors[0];
  const positions = btoa(JSON.stringify({ version: 3, sources: [url], names: [], mappings: map?.mappings }));
  const source = `${code}\n//# sourceMappingURL=data:application/json;base64,${positions}`;
  return { format: "module", source, shortCircuit: true };
}
