/** A lock lab can be viewed, rewound and resumed from a checkpoint like any other run. */
import { describe, expect, it } from "vitest";
import { SECOND } from "../base/units.ts";
import { LAB_CASES } from "../labs/all-cases.ts";
import { WRITES_SHOWN } from "../trace/lab-view.ts";
import { runLabCase } from "../verify/lab-case.ts";
import { labRunConfig } from "./labs.ts";
import { Run } from "./run.ts";
import { ALL_SYSTEMS } from "./systems.ts";

/** Each case covers some state that a checkpoint must keep. */
const chosen = [
  "three-clients-mended",
  "pause-open-write",
  "failover-forgets",
  "mutex-queue",
  "cut-off-zookeeper-mended",
  "servers-away-mended",
  "lost-reply-zookeeper-mended",
  "redlock-majority-forgets-durable",
  "old-leader-3.4",
  "unlock-again",
  "closed-channel-published",
];

/** The first of each program: all programs keep locals, and all client libraries calls and watches. */
const ofEachProgram = new Map(LAB_CASES.toReversed().map(({ id, lab }) => [`${lab.system} ${lab.variant}`, id]));
const stories = new Set([...chosen, ...ofEachProgram.values()]);

describe("a lab in a run", () => {
  it.each(LAB_CASES.filter(({ id }) => stories.has(id)).map((story) => [story.id, story] as const))(
    "%s replays from its commands to the same view and hash, and so does going on from a checkpoint",
    async (_id, story) => {
      const storyResult = runLabCase(story);
      const spec = { seed: story.seed, config: labRunConfig(story.lab) };
      const run = new Run(spec, storyResult.commands, 500, ALL_SYSTEMS);
      const end = story.lab.warmUp + story.endsAt * SECOND;
      await run.advance(end);
      const { hash } = run;
      // The checkers keep the whole history, and the page only its end.
      const resource = storyResult.view.resource && {
        ...storyResult.view.resource,
        writes: storyResult.view.resource.writes.slice(-WRITES_SHOWN),
      };
      const view = { ...storyResult.view, resource };
      expect(run.keyframe().parts?.lab?.fields).toEqual(view);
      for (const at of [(story.endsAt * SECOND) / 2, 3 * SECOND]) {
        run.seek(story.lab.warmUp + at);
        await run.advance(end);
        expect(run.hash).toBe(hash);
        expect(run.keyframe().parts?.lab?.fields).toEqual(view);
      }
    },
  );
});
