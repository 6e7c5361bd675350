/** `node --import` of this file lets a process load our TypeScript. */
import { registerHooks } from "node:module";
import { load, resolve } from "./hooks.mjs";

process.setSourceMapsEnabled(true);
registerHooks({ load, resolve });
