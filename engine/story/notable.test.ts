import { expect, it } from "vitest";
import { replayOf } from "../../scripts/test/replays.ts";
import { caseNamed } from "./cases.ts";
import { programsAt } from "./facts.ts";
import { notableEvents } from "./notable.ts";

it.each(["three-clients-mended", "pause-zookeeper", "pause-redis-token", "pg-row-pause-fenced"])(
  "%s: a caption says that a client gets the lock only once the client knows it",
  (id) => {
    const replay = replayOf(caseNamed(id));
    const standings = notableEvents(replay, { from: 0, to: replay.endsAt }, 100).flatMap(({ at, heading }) => {
      const letter = /^(\w) gets the lock/.exec(heading[0])?.[1];
      return letter === undefined ? [] : programsAt(replay, at)["ABC".indexOf(letter)]?.standing;
    });
    expect(new Set(standings)).toEqual(new Set(["holder"]));
  },
);
