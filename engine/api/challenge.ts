/** Engine entry point for challenges. It includes no simulator code. */
export { declarationOf, DECLARED } from "../labs/catalog.ts";
export { clientIds } from "../labs/config.ts";
export { labRunConfig } from "../run/labs.ts";
export * from "../story/challenge/challenge.ts";
export * from "../story/challenge/goals.ts";
export * from "../story/challenge/moves.ts";
export * from "../story/challenge/repair.ts";
export * from "../story/challenge/rule-on.ts";
export * from "../story/challenge/start.ts";
export { CHALLENGE_FILES } from "../story/challenge/course/index.ts";
export { revisionsOf } from "../story/challenge/course/revisions.ts";
export { viewFor, withPicture } from "../story/in-picture.ts";
