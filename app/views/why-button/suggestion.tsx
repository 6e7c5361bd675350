/** Suggests a question about the current moment, next to the button that opens the space-time diagram. */
import type { Question } from "../../../engine/api/explain.ts";
import { clientName, givenName, type TopologyView } from "../../../engine/index.ts";
import { useMessages } from "../../i18n/store.ts";
import type { Topic } from "../../playback/playback.ts";
import { usePlaybackValue } from "../../playback/use.ts";
import { MESSAGES } from "./messages.ts";
import css from "./why-button.module.css";
import { WhyButton } from "./why-button.tsx";

const QUESTIONS = {
  "lost-write": { about: "lost-write" },
  "refused-write": { about: "lost-write" },
  violation: { about: "breach" },
  "refused-vote": { about: "refused-vote" },
  "no-leader": { about: "leader" },
  leader: { about: "leader" },
  holder: { about: "holder" },
  elected: { about: "holder" },
  expiry: { about: "expiry" },
} as const satisfies Record<Topic["kind"], Question>;

/** Undefined while the moment suggests no question. */
export function useSuggestion(
  topology?: TopologyView,
): { readonly question: Question; readonly label: string | null } | undefined {
  const { topics } = useMessages(MESSAGES);
  const kind = usePlaybackValue((playback) => playback.topic()?.kind);
  const label = usePlaybackValue((playback) => {
    const topic = playback.topic();
    if (topic === null || !("process" in topic)) return topic && topics[topic.kind];
    if (topic.kind !== "leader") return topics[topic.kind](clientName(topic.process));
    const name = givenName(topology ?? playback.info().narration?.replay.account.topology, topic.process);
    return topics.leader(name?.title ?? topic.process);
  });
  return kind && { question: QUESTIONS[kind], label };
}

/** @param hasDiagram false where a menu opens the diagram */
export default function WhySuggestion({ hasDiagram = true }: { readonly hasDiagram?: boolean }) {
  const suggestion = useSuggestion();
  const { why } = useMessages(MESSAGES);
  return (
    <div className={css["offer"]} data-alone={hasDiagram ? undefined : ""}>
      {suggestion && (
        <WhyButton question={suggestion.question}>
          <span data-short={why}>{suggestion.label}</span>
        </WhyButton>
      )}
      {hasDiagram ? <WhyButton /> : null}
    </div>
  );
}
