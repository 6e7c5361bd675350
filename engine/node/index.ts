/** The engine API used by `bin/`. It is bundled into one file, so that the package has no runtime dependencies. */
export { Bridge } from "./bridge.ts";
export { startEtcd } from "./cluster.ts";
export { etcdCommand } from "./command.ts";
export { exploreCommand } from "./explore/command.ts";
export { JSON_MISTAKES, jsonErrorIn } from "../base/json-syntax.ts";
export { decodeText, NOT_UNICODE } from "../base/text.ts";
