import { useId } from "react";
import { useMessages } from "../../i18n/store.ts";
import { usePlayer } from "../../playback/live/use.ts";
import { Button } from "../../shared/ui/button.tsx";
import { useConsole } from "../panels/etcd/use-console.ts";
import { useThrottledView } from "../../playback/live/use-throttled.ts";
import css from "./controls.module.css";
import { STORE_MESSAGES } from "./messages.ts";
import { suggestionsFor } from "./suggestions.ts";

export function TryNext() {
  const { tryNext } = useMessages(STORE_MESSAGES);
  const heading = useId();
  const player = usePlayer();
  const console = useConsole();
  const suggestions = suggestionsFor(useThrottledView(), tryNext);
  if (console === null) return null;
  return (
    <div role="group" aria-labelledby={heading} className={css["tryNext"]}>
      <span id={heading}>{tryNext.heading}</span>
      {suggestions.map(({ kind, label, action }) => (
        <Button
          key={kind}
          data-kind={kind}
          title={typeof action === "string" ? action : undefined}
          onClick={() => (typeof action === "string" ? console.run(action) : void player.dispatch(action))}
        >
          <span>{label}</span>
        </Button>
      ))}
    </div>
  );
}
