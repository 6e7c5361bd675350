/** @deprecated Import `rerunCommands` from `rerun.ts`. */
export { rerunCommands as retell } from "./rerun.ts";
