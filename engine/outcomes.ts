/** The door to what came of each story's run. Types only: the build runs them, with `cli/outcomes.ts`. */
export type * from "./story/outcome/outcome.ts";
