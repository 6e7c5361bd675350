import { expect, it } from "vitest";
import { ALL_STORIES } from "../story/catalog.ts";
import { nearestId } from "./nearest.ts";

const IDS = ALL_STORIES.map(({ id }) => id);

it.each([
  ["figure8", /^figure-8$/],
  ["Crash_The_Leader", /^crash-the-leader$/],
  ["fencing-tokens", /^fencing-token$/],
  ["leader-crash", /^crash-the-leader$/],
  ["redlok", /redlock/],
  ["x".repeat(100_000), /./],
])("the story nearest to a mistyped id (%#)", (given, expected) => expect(nearestId(given, IDS)).toMatch(expected));
