/** The course that the page Learn shows, and that "Next" follows. A story's category is its chapter. */
import type { StoryScript } from "./story-data.ts";

export const CHAPTERS: readonly StoryScript["category"][] = ["raft", "etcd", "lock", "today"];

/** A story that is not named here comes at the end of its chapter. */
const ORDER = `
  first-election crash-the-leader minority split-vote vote-refused log-repair figure-8 pre-vote stale-read
  one-put revisions watch lease-and-leader service-discovery failure-detection job-election
  lease pause-open-write fencing-token fence-the-read transaction-lock fair-lock thundering-herd redis-lock version-column
  postgres-pool postgres-row-lock postgres-lock-table postgres-version redisson-watchdog redisson-replica kubernetes-lease`;

export function inCourseOrder<Story extends { readonly id: string; readonly script: StoryScript }>(
  stories: readonly Story[],
): Story[] {
  const order = ORDER.split(/\s+/);
  const placeOf = ({ id }: Story): number => (order.includes(id) ? order.indexOf(id) : order.length);
  return CHAPTERS.flatMap((chapter) =>
    stories.filter(({ script }) => script.category === chapter).sort((a, b) => placeOf(a) - placeOf(b)),
  );
}
