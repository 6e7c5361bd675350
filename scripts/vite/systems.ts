/**
 * Splits the player's engine by system, so that a copy of the player can omit the systems that it does not use. The
 * engine names its systems in four modules of tables. This plugin generates a virtual module in place of each, whose
 * entries come from one optional chunk per system.
 */
import { join } from "node:path";
import { normalizePath, type Plugin } from "vite";
import { FOUND as LOCKS } from "../../engine/labs/generated/lock.ts";
import { BACKING_SYSTEMS, SYSTEM_NAMES } from "../../engine/systems/all/about.ts";
import { ROOT } from "../lib/files.ts";
import { type IndexEntry, lockIndexes } from "../lib/lock-index.ts";

/** Its path is relative to the repository. Without a system, it is in every copy of the player. */
type Entry = IndexEntry & { system: string | undefined };

type Registry = { kind: string; file: string; tables: Record<string, Entry[]> };

const PREFIX = "\0system-";

const WORKER_CHUNK = "worker";

export const sourceId = (path: string) => normalizePath(join(ROOT, path));

export const WORKER_ENTRY = sourceId("engine/worker/program-systems.ts");

/** @returns the system that a module of this plugin belongs to */
export const systemOfModule = (id: string): string | undefined =>
  id.startsWith(PREFIX) ? id.split("-")[1] : undefined;

export function optionalSystems(): Plugin {
  const registries = findRegistries();
  const chunks = new Map(registries.flatMap(chunksOf));
  const modules = new Map(chunks);
  for (const registry of registries) modules.set(sourceId(registry.file), moduleOf(registry));
  modules.set(
    sourceId("app/playback/engine/program.ts"),
    `export const loadProgram = (systems) => lockstepRuntime.workerProgram("./${WORKER_CHUNK}.js", systems);`,
  );
  return {
    name: "optional-systems",
    enforce: "pre",
    buildStart() {
      this.emitFile({ type: "chunk", id: WORKER_ENTRY, name: WORKER_CHUNK });
      for (const id of chunks.keys())
        this.emitFile({ type: "chunk", id, name: id.slice(1), preserveSignature: "strict" });
    },
    resolveId: { filter: { id: /^.system-/ }, handler: (id) => (chunks.has(id) ? id : null) },
    load: (id) => modules.get(id),
  };
}

/** Leaves one system in the tables of a bundle. */
export function onlySystem(kept: string): Plugin {
  const keep = (entry: Entry): Entry[] => ((entry.system ?? kept) === kept ? [{ ...entry, system: undefined }] : []);
  const modules = new Map<string, string>();
  for (const registry of findRegistries()) {
    const tables = Object.entries(registry.tables).map(([table, entries]) => [table, entries.flatMap(keep)]);
    modules.set(sourceId(registry.file), moduleOf({ ...registry, tables: Object.fromEntries(tables) }));
  }
  return { name: "only-system", enforce: "pre", load: (id) => modules.get(id) };
}

function findRegistries(): Registry[] {
  const systemOfLock = new Map(Object.entries(LOCKS).map(([folder, { system }]) => [folder, system]));
  const server = (key: string): Entry => ({
    key,
    path: `engine/systems/${key}/system.ts`,
    name: key.toUpperCase(),
    system: BACKING_SYSTEMS.find((system) => system === key),
  });
  const ofLock = ({ key, path, name }: IndexEntry): Entry => ({
    key,
    path: `engine/labs/locks/${path}`,
    name,
    system: systemOfLock.get(key),
  });
  const { programs = [], oracle = [], "close-up": closeUps = [] } = lockIndexes();
  const servers = { CLUSTER_SYSTEMS: SYSTEM_NAMES.map(server), LOCK_SYSTEMS: BACKING_SYSTEMS.map(server) };
  return [
    { kind: "servers", file: "engine/systems/all/running.ts", tables: servers },
    { kind: "programs", file: "engine/labs/generated/programs.ts", tables: { FOUND: programs.map(ofLock) } },
    { kind: "oracles", file: "engine/labs/generated/oracle.ts", tables: { FOUND: oracle.map(ofLock) } },
    { kind: "closeups", file: "engine/labs/generated/close-up.ts", tables: { FOUND: closeUps.map(ofLock) } },
  ];
}

/** The part of an import or export statement after its keyword. */
const bindingOf = ({ name, path }: Entry, alias: string): string =>
  `{ ${name} as ${alias} } from ${JSON.stringify(sourceId(path))};`;

/** @returns for each system, a module that exports its entries */
function chunksOf({ kind, tables }: Registry): [id: string, code: string][] {
  const chunks = new Map<string, string>();
  for (const [table, entries] of Object.entries(tables))
    for (const [i, entry] of entries.entries()) {
      const id = `${PREFIX}${entry.system}-${kind}`;
      if (entry.system !== undefined) chunks.set(id, `${chunks.get(id) ?? ""}export ${bindingOf(entry, table + i)}`);
    }
  return [...chunks];
}

/** The tables, without the entries whose chunk is absent. */
function moduleOf({ kind, tables }: Registry) {
  const lines = Object.entries(tables).flatMap(([table, entries]) => {
    const bindings = entries.map((entry, i) =>
      entry.system === undefined
        ? `import ${bindingOf(entry, table + i)}`
        : `const ${table + i} = lockstepRuntime.optional("./system-${entry.system}-${kind}.js")?.${table + i};`,
    );
    const rows = entries.map(({ key }, i) => `[${JSON.stringify(key)}, ${table + i}]`);
    return [...bindings, `export const ${table} = Object.fromEntries([${rows.join()}].filter(([, entry]) => entry));`];
  });
  return lines.join("\n");
}
