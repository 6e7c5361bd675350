import type { Replay } from "../../../../engine/api/replay.ts";
import type { StoryText } from "./en.ts";

/** Overrides the strings about a lock with those for this run's goal, such as leadership or a row version. */
export function stringsFor<All extends StoryText>(
  strings: All,
  { account: { subject, reads } }: Pick<Replay, "account">,
): All {
  const own =
    strings.lab.prizes[subject === "register" || subject === "store" || subject === "counter" ? "lock" : subject];
  return { ...strings, ...own, ...(reads && strings.counter), says: { ...strings.says, ...own.says } };
}
