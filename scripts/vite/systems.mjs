/**
 * Splits the player's engine by system, so that a copy of the player can omit the systems that it does not use. The
 * engine names its systems in three tables. This plugin moves their imports into one optional chunk per table and
 * system, and drops the entries whose chunk is absent.
 */
import { dirname, join } from "node:path";
import { normalizePath } from "vite";
import { ROOT } from "../lib/files.mjs";
import { importSource } from "./bundle.mjs";

const TABLES = {
  servers: "engine/systems/all/running.ts",
  programs: "engine/labs/generated/programs.ts",
  oracles: "engine/labs/generated/oracle.ts",
};
const IMPORT = /^import \{ (\w+)(?: as (\w+))? \} from "(.+)";$/gm;
const PREFIX = "\0system-";

const WORKER_CHUNK = "worker";

/** @param {string} path */
export const sourceId = (path) => normalizePath(join(ROOT, path));

export const WORKER_ENTRY = sourceId("engine/worker/program-systems.ts");

/**
 * @param {string} id
 * @returns {string | undefined} the system that a module of this plugin belongs to
 */
export const systemOfModule = (id) => (id.startsWith(PREFIX) ? id.split("-")[1] : undefined);

/** @returns {Promise<import("vite").Plugin>} */
export async function optionalSystems() {
  /** @type {{ FOUND: Record<string, { system: string }> }} */
  const { FOUND: locks } = await importSource("engine/labs/generated/lock.ts");
  const backing = new Set(Object.values(locks).map(({ system }) => system));
  const systemOf = (/** @type {string} */ path) =>
    locks[/\/locks\/([^/]+)\//.exec(path)?.[1] ?? ""]?.system ??
    [...backing].find((system) => path === `../${system}/system.ts`);
  /** @type {Map<string, string>} */
  const modules = new Map();
  return {
    name: "optional-systems",
    enforce: "pre",
    buildStart() {
      this.emitFile({ type: "chunk", id: WORKER_ENTRY, name: WORKER_CHUNK });
    },
    resolveId: { filter: { id: /^.system-/ }, handler: (id) => (modules.has(id) ? id : null) },
    load: {
      filter: { id: /^.system-|\/playback\/engine\/program\.ts$/ },
      handler: (id) =>
        modules.get(id) ?? `export const loadProgram = () => lockstepRuntime.workerProgram("./${WORKER_CHUNK}.js");`,
    },
    transform: {
      filter: { id: Object.values(TABLES).map((path) => new RegExp(`/${path}$`)) },
      handler(code, id) {
        const table = Object.entries(TABLES).find(([, path]) => id.endsWith(path))?.[0];
        /** @type {Map<string, string>} */
        const exported = new Map();
        const rewritten = code.replace(IMPORT, (line, name, local = name, path) => {
          const system = systemOf(path);
          if (system === undefined) return line;
          const from = JSON.stringify(normalizePath(join(dirname(id), path)));
          const chunk = `${system}-${table}`;
          exported.set(chunk, `${exported.get(chunk) ?? ""}export { ${name} as ${local} } from ${from};\n`);
          return `const ${local} = lockstepRuntime.optional("./system-${chunk}.js")?.${local};`;
        });
        if (exported.size === 0) throw new Error(`${id} imports no system in the form that the build expects.`);
        for (const [chunk, source] of exported) {
          modules.set(PREFIX + chunk, source);
          this.emitFile({ type: "chunk", id: PREFIX + chunk, name: `system-${chunk}`, preserveSignature: "strict" });
        }
        const withoutAbsent = "= Object.fromEntries(Object.entries($1).filter(([, entry]) => entry !== undefined));";
        return { code: rewritten.replace(/= (\{[^}]*\});/g, withoutAbsent), map: null };
      },
    },
  };
}
