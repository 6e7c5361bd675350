import type { Plugin, Rolldown } from "vite";

/** Provides the modules whose ids start with `virtual:NAME`. */
export function virtualModule(
  name: string,
  load: (this: Rolldown.PluginContext, id: string) => string | Promise<string>,
): Plugin {
  return {
    name,
    resolveId: { filter: { id: new RegExp(`^virtual:${name}`) }, handler: (id) => `\0${id}` },
    load: { filter: { id: new RegExp(`^.virtual:${name}`) }, handler: load },
  };
}
