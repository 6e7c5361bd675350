/** Engine entry point for what Learn lists: the course, the stories' outcomes, the report cards and the common questions. */
export type * from "../story/outcome/outcome.ts";
export type { SliderCard } from "../story/sliders/card.ts";
export { systemsOfStory } from "../story/systems-used.ts";
export { recordedCells, type ShownCell, withRecorded } from "../verify/search/default-search.ts";
export { RECORDED_CARDS, type RecordedCard } from "../verify/search/recorded-cards.ts";
export { CHAPTERS, type CourseStep, courseOf, ESSENTIALS, inCourseOrder } from "../story/course.ts";
export { QUESTION_GROUPS, QUESTIONS } from "../story/questions/index.ts";
export type { Question } from "../story/questions/question.ts";
