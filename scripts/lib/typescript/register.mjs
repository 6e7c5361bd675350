/** `node --import` of this file lets a process load our TypeScript. */
import Module from "node:module";

process.setSourceMapsEnabled(true);
// Node 20 can run hooks only in a thread of their own, which is slower.
const registerHooks = Reflect.get(Module, "registerHooks");
if (registerHooks === undefined) Module.register("./hooks.mjs", import.meta.url);
else registerHooks({ ...(await import("./hooks.mjs")) });
