/** Engine entry point for describing a cluster. It is apart from `index.ts`, because a page's first picture needs none of it. */
export { SITES_MAX } from "../bus/sites.ts";
export { membersIn } from "../systems/contract/topology.ts";
export { NAME_LENGTH_MAX, type NameProblem, nameProblem } from "../trace/name-problem.ts";
