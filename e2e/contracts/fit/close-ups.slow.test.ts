/** A lock's close-up says of its count and its servers what the rest of the story says. */
import { expect, it } from "vitest";
import { imageAt, STILL_SECONDS, uncaptionedClip } from "../../../app/features/export/clip.ts";
import { loadLang } from "../../../app/i18n/language.ts";
import { ENGLISH } from "../../../app/views/stage/words/strings.ts";
import { serverModel } from "../../../app/views/story/stage/server-state.ts";
import { type Replay, serversAt } from "../../../engine/api/replay.ts";
import { goalOf } from "../../../engine/labs/catalog.ts";
import { ALL_STORIES } from "../../../engine/story/catalog.ts";
import type { CaseOutcome } from "../../../engine/story/outcome/outcome.ts";
import { outcomeOf } from "../../../engine/story/outcome/run.ts";
import { replayOf } from "../../../scripts/test/replays.ts";
import { sampleOf } from "../../../scripts/test/sample.ts";

await loadLang("en");

function lastImageOf({ hasStack: _hasStack, views: _views, ...replay }: Replay): string {
  const clip = uncaptionedClip(["", ""], replay, { from: 0, to: replay.endsAt }, STILL_SECONDS);
  return imageAt(clip, replay.endsAt - 1, { lang: "en", theme: "light" });
}

const COUNTING = ALL_STORIES.filter(({ spec }) => spec.config.lab && goalOf(spec.config.lab.system) === "version");

it.each(COUNTING)("$id marks its count as wrong if it is, and never otherwise", (story) => {
  const { script: _, ...asCase } = story;
  const replay = replayOf(story);
  const { ending } = outcomeOf(asCase, replayOf) as CaseOutcome;
  const expected = ending.is === "miscounted" ? String(ending.expected) : undefined;
  expect(/should be (\d+)/.exec(lastImageOf(replay))?.[1]).toBe(expected);
  expect(replay.lab?.row.some(([, row]) => row?.expected !== undefined)).toBe(expected !== undefined);
});

const ON_ZOOKEEPER = ALL_STORIES.filter(({ spec }) => spec.config.lab?.system === "zookeeper");
const hasElection = ({ id }: { readonly id: string }): boolean => id === "leader-dies-zookeeper";

it.each([...ON_ZOOKEEPER.filter(hasElection), ...sampleOf(ON_ZOOKEEPER, 2)])(
  "$id shows none of the Raft that stands in for ZAB",
  (story) => {
    const replay = replayOf(story);
    const said = replay.servers.flatMap(({ samples }) =>
      samples.flatMap(([from]) => {
        const at = Math.max(0, from);
        const frame = { replay, at, timeScale: [], playbackTime: 0 };
        return serversAt(replay, at).flatMap((server) => {
          const { role, term, note, label } = serverModel(server, frame, ENGLISH);
          return [role, term ?? "", note ?? "", label];
        });
      }),
    );
    expect([...new Set(said)].filter((text) => /term|vote|candidate/.test(text))).toEqual([]);
    expect(/>t\d+</.exec(lastImageOf(replay))?.[0]).toBeUndefined();
  },
);
