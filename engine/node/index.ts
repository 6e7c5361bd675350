/** What `bin/` needs of the engine. It is bundled into one file, so that the package depends on nothing. */
export { Bridge } from "./bridge.ts";
export { startEtcd } from "./cluster.ts";
export { etcdCommand } from "./command.ts";
