/** Engine entry point for the common questions. Only the build reads them, to render their pages. */
export { QUESTION_GROUPS, QUESTIONS } from "./story/questions/index.ts";
export type { Question } from "./story/questions/question.ts";
