import { useThrottledView } from "../../../playback/live/use-throttled.ts";
import { TallyCard } from "./tally-card.tsx";

/** The tally of a live run. */
export function VoteTally() {
  const view = useThrottledView();
  return <TallyCard candidacies={view.candidacies} view={view} members={[...view.members.values()]} />;
}
