/** Explains each of Raft's rules with a small run, which can be played with or without the rule. */
import { useEffect, useRef } from "react";
import type { RuleCase, RuleCaseId, RuleVariant } from "../../../../engine/index.ts";
import { RULE_CASES } from "../../../../engine/api/rule-cases.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { usePlayer, useRunState } from "../../../playback/live/use.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { PANEL_MESSAGES } from "./messages.ts";
import css from "./rules.module.css";

export default function RuleCases() {
  const messages = useMessages(PANEL_MESSAGES);
  return (
    <section className={css["rules"]} aria-label={messages.storiesHeading}>
      <p className={css["quiet"]}>{messages.storiesWhat}</p>
      {RULE_CASES.map((story) => (
        <StoryRow key={story.id} story={story} />
      ))}
    </section>
  );
}

function StoryRow({ story }: { readonly story: RuleCase & { readonly id: RuleCaseId } }) {
  const { text } = useLanguage();
  const messages = useMessages(PANEL_MESSAGES);
  const player = usePlayer();
  const title = text(`story.${story.id}`);
  const isCurrent = useRunState((state) => state.story === story.id);
  const shown = useRef<HTMLDetailsElement>(null);
  useEffect(() => {
    if (isCurrent) shown.current?.scrollIntoView({ block: "nearest" });
  }, [isCurrent]);
  const variantButton = (variant: RuleVariant) => {
    const how = text(story.rule === null ? `stories.${variant}.settings` : `stories.${variant}`);
    return (
      <Button
        aria-label={messages.storiesOpenVariant(title, how)}
        onClick={() => void player.openStory(story.id, variant)}
      >
        {how}
      </Button>
    );
  };
  return (
    <details ref={shown} className={css["story"]} open={isCurrent}>
      <summary>{title}</summary>
      {story.rule === null ? null : <p>{messages.storiesBug(text(`broken.${story.rule}`))}</p>}
      <p>{text(`story.${story.id}.about`)}</p>
      <div className={css["variants"]}>
        {variantButton("broken")}
        {variantButton("kept")}
      </div>
    </details>
  );
}
