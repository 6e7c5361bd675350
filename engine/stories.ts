/** Engine entry point for the stories about Raft's rules. The app loads it when the user opens one. */
export { STORIES } from "./scenario/stories.ts";
