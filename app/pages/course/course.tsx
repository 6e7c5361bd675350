/** A page's place in the course, and the Back and Next that lead to its neighbours. */
import { COURSE } from "virtual:stories";
import { challengeStepId, pathOfStep } from "../../../engine/api/replay.ts";
import type { Lang } from "../../i18n/lang.ts";
import { defineMessages, localize } from "../../i18n/messages.ts";
import { END_CARD_PATH, passFocusOn, takeFocus } from "../../shared/next-step.ts";
import { siteUrl } from "../../shared/url/site.ts";
import type { StepButton, Steps } from "../../views/story/controls/transport.tsx";

const ESSENTIALS = COURSE.findIndex(({ hasEndCard }) => hasEndCard) + 1;

export const COURSE_MESSAGES = defineMessages({
  en: {
    course: "Course",
    step: (place: number) =>
      place <= ESSENTIALS ? `Lesson ${place} of ${ESSENTIALS}` : `Step ${place} of ${COURSE.length}`,
    back: "Back",
    backTo: (topic: string) => `Back to “${topic}”`,
    next: "Next: ",
    lesson: "Next lesson: ",
    challenge: "Next challenge: ",
    summary: "What you have learned",
    overview: "The course overview",
  },
  zh: {
    course: "课程",
    step: (place) => `第 ${place} 课，共 ${place <= ESSENTIALS ? ESSENTIALS : COURSE.length} 课`,
    back: "后退",
    backTo: (topic) => `回到“${topic}”`,
    next: "下一步：",
    lesson: "下一课：",
    challenge: "下一个挑战：",
    summary: "回顾所学",
    overview: "课程总览",
  },
});

/** Counted from 1. It is 0 for a page that is not in the course. */
export const placeOf = (step: string): number => COURSE.findIndex(({ id }) => id === step) + 1;

/** Beyond either end of the course lies its overview. */
const urlAt = (place: number): string => siteUrl(pathOfStep(COURSE[place - 1]?.id));

export const urlAfter = (place: number): string =>
  COURSE[place - 1]?.hasEndCard ? siteUrl(END_CARD_PATH) : urlAt(place + 1);

export function nextButton(lead: string, destination: string, onClick: StepButton["onClick"]): StepButton {
  const children = (
    <span>
      <b>{lead}</b>
      {destination}
    </span>
  );
  return { look: "solid", ref: takeFocus, title: lead + destination, children, onClick };
}

export function courseSteps(place: number, lang: Lang): Steps {
  const messages = COURSE_MESSAGES[lang];
  const before = COURSE[place - 2];
  const hasEndCard = COURSE[place - 1]?.hasEndCard === true;
  const after = hasEndCard ? undefined : COURSE[place];
  const destination = after ? localize(after.topic, lang) : hasEndCard ? messages.summary : messages.overview;
  const kind = after === undefined ? "next" : after.id.startsWith(challengeStepId("")) ? "challenge" : "lesson";
  return {
    back: {
      children: messages.back,
      title: before && messages.backTo(localize(before.topic, lang)),
      "aria-disabled": before === undefined,
      onClick: before && (() => location.assign(urlAt(place - 1))),
    },
    next: nextButton(messages[kind], destination, ({ currentTarget }) => {
      if (place < COURSE.length) passFocusOn(currentTarget);
      location.assign(urlAfter(place));
    }),
  };
}
