import { expect, it } from "vitest";
import { NARRATED_STORIES } from "../../../../engine/story/catalog.ts";
import { ANSWERS, isFenced, RECOMMENDATIONS, verdictsFor } from "./recommendations.ts";

const { cost, target, system } = ANSWERS;

it.each(cost.flatMap((a) => target.flatMap((b) => system.map((c) => [a, b, c] as const))))(
  "%s, %s and %s have one recommendation",
  (...answers) =>
    expect(RECOMMENDATIONS.filter(({ when }) => answers.every((one) => when.includes(one)))).toHaveLength(1),
);

it.each(RECOMMENDATIONS)(
  "$program explains each row of its card that fails, and no other",
  ({ when, program, failures, story }) => {
    const failing = Object.entries(verdictsFor({ when, program })).filter(([, verdicts]) =>
      verdicts.some((verdict) => verdict !== "held" && verdict !== "does-not-apply"),
    );
    expect(Object.keys(failures).sort()).toEqual(failing.map(([row]) => row).sort());
    expect(NARRATED_STORIES.map(({ id }) => id)).toContain(story);
  },
);

it.each(RECOMMENDATIONS.filter((one) => !isFenced(one)))(
  "$program without fencing loses an increment after a pause",
  (one) => expect(verdictsFor(one).pause[0]).toBe("violated"),
);
