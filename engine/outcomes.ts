/** Engine entry point for the types of story outcomes, which the build computes by running each story. */
export type * from "./story/outcome/outcome.ts";
export type { SliderCard } from "./story/controls/card.ts";
export { systemsOfStory } from "./story/systems-used.ts";
export { recordedCells, type ShownCell, withRecorded } from "./verify/search/default-search.ts";
export { RECORDED_CARDS, type RecordedCard } from "./verify/search/recorded-cards.ts";
export { CHAPTERS, type CourseStep, courseOf, ESSENTIALS, inCourseOrder } from "./story/course.ts";
