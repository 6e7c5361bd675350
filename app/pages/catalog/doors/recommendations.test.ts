import { expect, it } from "vitest";
import { RECORDED_CARDS } from "../../../../engine/outcomes.ts";
import { NARRATED_STORIES } from "../../../../engine/story/catalog.ts";
import { ANSWERS, RECOMMENDATIONS } from "./recommendations.ts";

const { cost, target, system } = ANSWERS;

it.each(cost.flatMap((a) => target.flatMap((b) => system.map((c) => [a, b, c] as const))))(
  "%s, %s and %s have one recommendation",
  (...answers) =>
    expect(RECOMMENDATIONS.filter(({ when }) => answers.every((one) => when.includes(one)))).toHaveLength(1),
);

it.each(RECOMMENDATIONS)(
  "$program explains each row of its card that fails, and no other",
  ({ program, failures, story }) => {
    const failing = Object.entries(RECORDED_CARDS[program]!.verdicts).filter(([, verdicts]) =>
      verdicts.some((verdict) => verdict !== "held" && verdict !== "does-not-apply"),
    );
    expect(Object.keys(failures).sort()).toEqual(failing.map(([row]) => row).sort());
    expect(NARRATED_STORIES.map(({ id }) => id)).toContain(story);
  },
);
