/** The parts of the stage that the site's first story does not use. `loadExtraViews` keeps them out of the first page. */
export { timelineLanes } from "../timeline/bands.ts";
export { ClusterData } from "./cluster/cluster-data.tsx";
export { ringOrder } from "./cluster/partition.ts";
export { Sides } from "./cluster/sides.tsx";
export { Crowd } from "./crowd.tsx";
export { Hosts } from "./hosts.tsx";
export { Queue } from "./queue.tsx";
