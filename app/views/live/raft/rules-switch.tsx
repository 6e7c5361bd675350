/** Says which rules the Raft page's run follows, and switches to the others. */
import { type ReactNode, use } from "react";
import { useMessages } from "../../../i18n/store.ts";
import { useRunState } from "../../../playback/live/use.ts";
import { SwitchRules } from "../../../shared/ui/switch-rules.ts";
import { type RaftRules, rulesOf } from "../../../shared/view/raft-rules.ts";
import { RULES_MESSAGES } from "./rules-messages.ts";
import css from "./rules-switch.module.css";

/** In less room, the arrows stand for the action's words. */
const WORDED_FROM = 315;

const useRules = (): RaftRules | null => useRunState(({ spec, view }) => rulesOf(spec.config, view.settings));

/** @param room the width that it may take, in the picture's pixels */
export function RulesSwitch({ room }: { readonly room: number }): ReactNode {
  const messages = useMessages(RULES_MESSAGES);
  const switchRules = use(SwitchRules);
  const rules = useRules();
  const name = messages.names[rules ?? "custom"];
  const about = messages.about[rules ?? "custom"];
  if (switchRules === null) return <span title={about}>{name}</span>;
  const isNarrow = room < WORDED_FROM;
  const other: RaftRules = rules === "paper" ? "check-quorum" : "paper";
  return (
    <button
      type="button"
      className={css["switch"]}
      data-narrow={isNarrow ? "" : undefined}
      title={`${about}\n${messages.switchTo(messages.names[other], messages.about[other])}`}
      onClick={() => switchRules(other)}
    >
      <b>{name}</b>{" "}
      <svg viewBox="0 0 16 16" aria-hidden>
        <path d="M2 5h11m-3-3 3 3-3 3M14 11H3m3-3-3 3 3 3" />
      </svg>
      <span className={isNarrow ? "sr-only" : undefined}>{messages.use[other]}</span>
    </button>
  );
}

/** Stands beside a vote request that was ignored because of CheckQuorum. */
export function PaperRulesOffer(): ReactNode {
  const messages = useMessages(RULES_MESSAGES);
  const switchRules = use(SwitchRules);
  const rules = useRules();
  if (switchRules === null || rules === "paper") return null;
  return (
    <button
      type="button"
      className={css["offer"]}
      title={messages.switchTo(messages.names.paper, messages.about.paper)}
      onClick={() => switchRules("paper")}
    >
      {messages.offer}
    </button>
  );
}
