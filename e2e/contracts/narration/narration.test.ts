/**
 * Whatever a user does, each sentence on screen is true and each turn is judged by its outcome.
 *
 * At each scene it tries every offered action, and two pairs. Without `NARRATION=all` the scenes are a seeded sample.
 */
import { describe, expect, it } from "vitest";
import { isAnsweredWrongly } from "../../../app/playback/replay/state.ts";
import { rngFor } from "../../../engine/base/rng.ts";
import { type Command, present, type ProcessId } from "../../../engine/index.ts";
import { CARDS_MAX, cutOff, type ScriptedStory, type StoryScene } from "../../../engine/api/replay.ts";
import { pick } from "../../../engine/bus/commands/random-fault.ts";
import { NARRATED_STORIES } from "../../../engine/story/catalog.ts";
import { IS_LONG_TIER } from "../../../scripts/test/sample.ts";
import { problemsOf } from "./check.ts";
import { Explorer } from "./explore.ts";

const PAIRS = 2;
/** One in so many scenes is in the sample. */
const SAMPLE = 24;

const SCENES = NARRATED_STORIES.flatMap((story) =>
  story.script.scenes.map((_, index) => ({ story, index, n: index + 1 })),
);
/** One run of fifty clients takes as long as the rest of the sample. */
const isCheap = ({ spec }: ScriptedStory): boolean => (spec.config.lab?.clients.length ?? 0) <= CARDS_MAX;
const chosen = SCENES.filter(
  ({ story, index }) => IS_LONG_TIER || (isCheap(story) && rngFor(index, `sample ${story.id}`).below(SAMPLE) === 0),
);

const explorers = new Map<ScriptedStory, Explorer>();

it.each(chosen)("$story.id, scene $n", { timeout: 600_000 }, async ({ story, index }) => {
  const explorer = explorers.get(story) ?? new Explorer(story);
  explorers.clear();
  explorers.set(story, explorer);
  const rng = rngFor(index, story.id);
  const way = rng.below(100) / 100;
  const enter = async (): Promise<Command[]> => {
    await explorer.open(index);
    explorer.seek(explorer.player.state.scene, way);
    return explorer.availableCommands;
  };
  const availableCommands = await enter();
  expect(availableCommands).not.toEqual([]);
  const problems: string[] = [];
  for (const command of availableCommands) {
    await enter();
    problems.push(...(await explorer.act(command)), ...(await explorer.recover()));
  }
  for (let pair = 0; pair < PAIRS; pair += 1) {
    problems.push(...(await explorer.act(pick(rng, await enter()))));
    const { scene, chapter } = explorer.player.state;
    // The second action comes at once, or at some point of what follows the first.
    if (pair > 0 || rng.below(2) > 0)
      explorer.seek(scene + rng.below(chapter.scenes.length - scene), rng.below(100) / 100);
    problems.push(...(await explorer.act(pick(rng, explorer.availableCommands))), ...(await explorer.recover()));
  }
  expect([...new Set(problems)]).toEqual([]);
});

const crash = (id: string): Command => ({ type: "crash", process: id as ProcessId });
const storyOf = (id: string) =>
  present(
    NARRATED_STORIES.find((story) => story.id === id),
    id,
  );

/** Acts at scene 3. */
async function after(story: ScriptedStory, ...commands: (Command | "cut off A")[]) {
  const explorer = new Explorer(story);
  const { player } = explorer;
  await explorer.open(2);
  const problems: string[] = [];
  for (const command of commands) {
    const cut = cutOff("c1" as ProcessId, player.state.replay);
    problems.push(...(await explorer.act(command === "cut off A" ? cut : command)));
    player.scrub(player.state.playbackTime + (command !== "cut off A" && command.type === "heal" ? 60 : 0));
  }
  const narrationText = player.state.chapter.scenes.map(({ title, text }) => `${title[0]} ${text[0]}`).join(" ");
  return { explorer, player, problems, told: narrationText };
}

describe("a wrong answer is played out, and can be retried", () => {
  it.each<[string, (Command | "cut off A")[], RegExp]>([
    ["redis-lock", [crash("s1")], /You crashed s1/],
    ["redis-lock", [{ type: "heal" }, crash("n1")], /n2 becomes the primary\. It knows that the lock is A’s/],
    ["lease-and-leader", [crash("n2"), crash("n3")], /You crashed n3\. Quorum is lost/],
    ["kubernetes-lease", ["cut off A"], /A stops by itself.*B gets the job.*No other client claims it/],
    ["job-election", [crash("c1")], /You crashed A.*B gets the job\. A’s lease has expired/],
  ])("%s", async (id, commands, consequence) => {
    const { explorer, player, problems, told: narrationText } = await after(storyOf(id), ...commands);
    expect(narrationText).toMatch(consequence);
    expect(isAnsweredWrongly(player.state)).toBe(true);
    expect([...problems, ...(await explorer.recover())]).toEqual([]);
    expect(player.state.chapter).toMatchObject({ waits: false, missed: [] });
  });
});

it.each([
  [["n1"], /n3 leads term 2.*n3 answers: OK/],
  [["n1", "n2"], /Quorum is lost.*etcdctl stops waiting/],
])("a put whose servers %j crash is followed to its end", async (ids, fate) => {
  const { problems, told: narrationText } = await after(storyOf("one-put"), ...ids.map(crash));
  expect(narrationText).toMatch(fate);
  expect(problems).toEqual([]);
});

it("a title is replaced by the topic while the user prevents its outcome, and returns with the outcome", async () => {
  const { player, explorer, problems } = await after(storyOf("kubernetes-lease"), "cut off A");
  expect(player.state.chapter).toMatchObject({
    title: player.story.script.topic,
    heading: player.story.script.topic,
  });
  expect([...problems, ...(await explorer.recover())]).toEqual([]);
  expect(player.state.chapter.heading).toEqual(player.story.script.title);
});

it("a later chapter's heading is replaced too", async () => {
  const explorer = new Explorer(storyOf("split-vote"));
  await explorer.open(4);
  const headings = [];
  for (const id of ["n1", "n2", "n3"]) {
    expect(await explorer.act(crash(id))).toEqual([]);
    headings.push(explorer.player.state.chapter.heading[0]);
  }
  expect(headings).toEqual(["Randomness breaks the tie.", "Randomness breaks the tie.", "Split votes"]);
});

describe("the check fails", () => {
  const edited = (id: string, edit: (scene: StoryScene) => StoryScene): ScriptedStory => {
    const story = storyOf(id);
    return { ...story, script: { ...story.script, scenes: story.script.scenes.map(edit) } };
  };

  it("for a turn that is judged by the action", async () => {
    const story = edited("redis-lock", ({ turn, ...scene }) => ({
      ...scene,
      ...(turn && { turn: { ...turn, goal: turn.until } }),
    }));
    const { problems } = await after(story, { type: "heal" }, crash("n1"));
    expect(problems.join()).toContain("The turn is done without its outcome.");
  });

  it("for a sentence that its script makes no claim about", async () => {
    const leaderless = { is: "leaderless" } as const;
    const story = edited("lease-and-leader", (scene) =>
      scene.turn === undefined
        ? { ...scene, claims: [scene.when as typeof leaderless] }
        : { ...scene, turn: { ...scene.turn, until: leaderless } },
    );
    const { problems } = await after(story, crash("n2"), crash("n3"));
    expect(problems.join()).toContain("not always “hold an election”");
  });

  it("for a title that states an outcome and makes no claim", async () => {
    const story = storyOf("kubernetes-lease");
    const { problems } = await after({ ...story, script: { ...story.script, titleClaims: [] } }, "cut off A");
    expect(problems.join()).toContain("not eventually “both in charge”");
  });

  it("for a scene that stays on screen after its claim has ended", async () => {
    const { player } = await after(storyOf("crash-the-leader"));
    const { chapter } = player.state;
    const scenes = chapter.scenes.slice(0, 3).map((scene, i) => (i === 2 ? { ...scene, to: chapter.to } : scene));
    const state = { ...player.state, chapter: { ...chapter, scenes } };
    expect(problemsOf(player)).toEqual([]);
    expect(problemsOf({ story: player.story, plot: player.plot, state }).join()).toContain(
      'not always {"is":"leaderless"}',
    );
  });
});
