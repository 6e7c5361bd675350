/**
 * Provides the modules whose ids start with `virtual:NAME`.
 *
 * @param {string} name
 * @param {(this: import("vite").Rolldown.PluginContext, id: string) => string | Promise<string>} load
 * @returns {import("vite").Plugin}
 */
export function virtualModule(name, load) {
  return {
    name,
    resolveId: { filter: { id: new RegExp(`^virtual:${name}`) }, handler: (id) => `\0${id}` },
    load: { filter: { id: new RegExp(`^.virtual:${name}`) }, handler: load },
  };
}
