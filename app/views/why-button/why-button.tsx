/** The controls that ask "why?". The page decides what answers them, so views do not depend on that feature. */
import { createContext, type ReactNode, use } from "react";
import type { Question } from "../../../engine/api/explain.ts";
import { present } from "../../../engine/index.ts";
import { useMessages } from "../../i18n/store.ts";
import type { MenuEntry } from "../../shared/ui/menu.tsx";
import { MESSAGES } from "./messages.ts";
import css from "./why-button.module.css";

/** Without a question, it opens the space-time diagram of the whole run. */
type AskWhy = (question?: Question) => void;

export const AskWhyContext = createContext<AskWhy | null>(null);

export function useAskWhy(): AskWhy {
  return present(use(AskWhyContext), "an AskWhyContext around this component");
}

export function WhyButton({ question, children }: { readonly question?: Question; readonly children?: ReactNode }) {
  const [askWhy, messages] = [useAskWhy(), useMessages(MESSAGES)];
  return (
    <button type="button" className={css["ask"]} aria-haspopup="dialog" onClick={() => askWhy(question)}>
      {children ?? (question === undefined ? messages.diagram : messages.why)}
    </button>
  );
}

/** The menu entry that explains a process's current state. */
export function useWhyEntry(id: string): MenuEntry {
  const [askWhy, { why }] = [useAskWhy(), useMessages(MESSAGES)];
  return { id: "why", title: why, separated: true, onSelect: () => askWhy({ about: "process", id }) };
}
