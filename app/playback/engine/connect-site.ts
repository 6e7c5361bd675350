/** The site starts the smallest worker that a run needs. An embed has one engine, and must not import this module. */
import type { Connect } from "./engine.ts";
import { cacheEngines, startEngine } from "./loader.ts";

const PROGRAMS = {
  register: () => import("virtual:worker-program"),
  etcd: () => import("virtual:worker-program-etcd"),
  "etcd-console": () => import("virtual:worker-program-etcd-console"),
};

const connectEngine: Connect = async (name) => {
  if (name === "systems") return await startEngine();
  const [{ default: program }, { connectProgram }] = await Promise.all([
    PROGRAMS[name](),
    import("./connect-program.ts"),
  ]);
  return await connectProgram(name, program);
};

export const connectSiteEngine = cacheEngines(connectEngine);
