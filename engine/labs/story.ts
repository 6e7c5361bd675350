/** Tells a lock story, and judges what came of it. Whoever writes one imports its types from here. */
import { assert } from "../base/assert.ts";
import { type Micros, SECOND } from "../base/units.ts";
import type { Command, MessageId, Recorded } from "../sim/command.ts";
import type { TraceEvent } from "../sim/events.ts";
import type { LabView } from "../trace/lab-view.ts";
import { judge } from "./expectation.ts";
import { LabRun, type MessageMatch } from "./lab-run.ts";
import { checkStory } from "./story-check.ts";
import type { Deed, LabStory } from "./story-data.ts";
import { StoryFacts } from "./story-facts.ts";
import type { LabKit } from "./world.ts";

export type { Deed, LabStory, StoryStep, When } from "./story-data.ts";

export interface Told {
  readonly view: LabView;
  readonly commands: readonly Recorded[];
  /** What did not come out, in words for a developer. */
  readonly broken: readonly string[];
  readonly events: number;
}

export function tellStory(story: LabStory, kit: LabKit, listener: ((event: TraceEvent) => void) | null = null): Told {
  const { wrong, never } = checkStory(story);
  assert(never === undefined, `story ${story.id}: ${never}`);
  const facts = new StoryFacts();
  const run = new LabRun(story.lab, story.seed, kit, (event) => {
    facts.add(event);
    listener?.(event);
  });
  if (story.steps.some(({ deed }) => "message" in deed && deed.message.answer === true)) run.followAnswers();
  const kept: { readonly message: MessageId; readonly until: Micros }[] = [];
  const armed: { readonly message: MessageMatch; readonly until: number | null }[] = [];
  const order = (command: Command): void => {
    const refusal = run.command(command);
    assert(refusal === null, `story ${story.id}: ${command.type} was refused: ${JSON.stringify(refusal)}`);
  };
  const look = (): boolean => {
    for (const [i, { message, until }] of armed.entries()) {
      const found = run.justSent(message);
      if (found === null) continue;
      armed.splice(i, 1);
      order(until === null ? { type: "drop", message: found, swallow: true } : { type: "hold", message: found });
      if (until === null) return false;
      kept.push({ message: found, until: until * SECOND });
      return true;
    }
    return false;
  };
  /** To an instant, letting go on the way what was kept until then. */
  const goTo = (at: Micros): void => {
    for (;;) {
      const due = [...kept].sort((a, b) => a.until - b.until)[0];
      const end = due === undefined ? at : Math.min(at, due.until);
      // What is kept meanwhile may be due before.
      const before = kept.length;
      const stop = armed.length === 0 ? null : look;
      if (run.runTo(Math.max(run.now, end), stop) || kept.length > before) continue;
      if (due === undefined || due.until > at) return;
      kept.splice(kept.indexOf(due), 1);
      order({ type: "release", message: due.message });
    }
  };
  const act = (deed: Deed): void => {
    switch (deed.do) {
      case "command":
        return order(deed.command);
      case "to-leader":
        assert(run.leader !== null, `story ${story.id}: nobody leads`);
        return order({ type: deed.type, process: run.leader });
      case "leader-clock": {
        assert(run.leader !== null, `story ${story.id}: nobody leads`);
        return order({ type: "clock", process: run.leader, driftPpm: deed.driftPpm, jumpUs: deed.jumpUs });
      }
      case "lose":
        armed.push({ message: deed.message, until: null });
        return;
      case "keep":
        armed.push({ message: deed.message, until: deed.until });
    }
  };
  for (const { when, deed } of story.steps) {
    if ("at" in when) {
      assert(when.at * SECOND >= run.now, `story ${story.id}: ${when.at} s comes after a later step`);
      goTo(when.at * SECOND);
    } else {
      goTo(when.from * SECOND);
      const came = run.runTo(story.endsAt * SECOND, () => {
        look();
        return run.cameTo(when.client, when.step);
      });
      assert(came, `story ${story.id}: ${when.client} never came to ${when.step}`);
    }
    act(deed);
  }
  goTo(Math.max(run.now, story.endsAt * SECOND));
  const view = run.view();
  const unmet = armed.map(({ message: { from, words, answer } }) =>
    answer === true ? `no answer to ${words} came to ${from}` : `${from} sent no message in the words ${words}`,
  );
  const broken = [
    ...wrong,
    ...unmet,
    ...story.expect.flatMap((one) => judge(one, view, story.lab.warmUp, facts) ?? []),
  ];
  return { view, commands: run.commands, broken, events: run.events };
}
