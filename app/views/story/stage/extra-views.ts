/** The parts of the stage that the site's first story does not use. `loadExtraViews` keeps them out of the first page. */
export { ClusterData } from "./cluster/cluster-data.tsx";
export { Crowd } from "./crowd.tsx";
export { Hosts } from "./hosts.tsx";
