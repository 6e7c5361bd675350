/** Engine entry point for describing a cluster. It is apart from `index.ts`, because a page's first picture needs none of it. */
export { SITES_MAX } from "../bus/sites.ts";
export { type ClusterDescription, electionMsMaxInLab, isDescribable } from "../labs/described.ts";
export { timerOutOfRange } from "../systems/contract/timers.ts";
export { membersIn, sitesOf } from "../systems/contract/topology.ts";
export { NAME_LENGTH_MAX, type NameProblem, nameProblem, SITE_NAME_MAX } from "../trace/name-problem.ts";
