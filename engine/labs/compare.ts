/** The same happenings with several locks: what each came to, as rows of a table. */
import { type Micros, SECOND } from "../base/units.ts";
import { inOrder } from "./catalog.ts";
import { FOUND } from "./generated/comparisons.ts";
import type { Comparisons } from "./lock.ts";
import { type LabStory, tellStory } from "./story.ts";
import type { LabKit } from "./world.ts";

export interface Compared {
  readonly story: string;
  readonly system: string;
  readonly variant: string;
  /** No two believed at once, and no update was lost. */
  readonly isSafe: boolean;
  readonly overlapTime: Micros;
  readonly lostUpdates: number;
  readonly withoutHolder: Micros;
  readonly messages: number;
  readonly notifications: number;
  readonly outOfTurn: number;
  /** What is left to the client: names a sentence, `lab.duty.<system>`. */
  readonly duty: string;
}

/** Stories that tell the same of different systems, or of one program as published and mended. Ids of stories. */
export interface Comparison {
  /** Its name is `lab.compare.<id>`. */
  readonly id: string;
  readonly stories: readonly string[];
}

const PARTS = inOrder<Comparisons>(FOUND);

export const COMPARISONS: readonly Comparison[] = [...new Set(PARTS.flatMap((part) => Object.keys(part)))].map(
  (id) => ({ id, stories: PARTS.flatMap((part) => part[id] ?? []).flat() }),
);

export function compare(stories: readonly LabStory[], kit: LabKit): readonly Compared[] {
  return stories.map((story) => {
    const { view } = tellStory(story, kit);
    const end = story.lab.warmUp + story.endsAt * SECOND;
    const lostUpdates = view.resource?.lostUpdates ?? 0;
    return {
      story: story.id,
      system: view.lab,
      variant: view.variant,
      isSafe: view.overlaps.length === 0 && lostUpdates === 0,
      overlapTime: view.overlaps.reduce((sum, { from, to }) => sum + (to ?? end) - from, 0),
      lostUpdates,
      withoutHolder: view.withoutHolder,
      messages: view.messages,
      notifications: view.notifications,
      outOfTurn: view.outOfTurn,
      duty: `lab.duty.${view.lab}`,
    };
  });
}
