/** The next thing worth trying in the store, and a menu with the other suggestions. */
import { useId } from "react";
import { useMessages } from "../../../i18n/store.ts";
import { usePlayer } from "../../../playback/live/use.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { Disclosure } from "../../../shared/ui/disclosure.tsx";
import { Icon } from "../../../shared/ui/icon.tsx";
import { EXAMPLE_COMMANDS } from "../panels/etcd/example-commands.ts";
import { useConsole } from "../panels/etcd/use-console.ts";
import { useThrottledView } from "../../../playback/live/use-throttled.ts";
import css from "./controls.module.css";
import { STORE_MESSAGES } from "./messages.ts";
import { type Suggestion, suggestionsFor } from "./suggestions.ts";

export function TryNext() {
  const { tryNext } = useMessages(STORE_MESSAGES);
  const heading = useId();
  const player = usePlayer();
  const console = useConsole();
  const suggestions = suggestionsFor(useThrottledView(), tryNext);
  // A client that crashes shows what a lease is for. The other suggestions change as the leases run out.
  const first = suggestions.find(({ kind }) => kind === "client") ?? suggestions[0];
  if (console === null || first === undefined) return null;
  const propsOf = ({ action, isEarly }: Pick<Suggestion, "action" | "isEarly">) => ({
    title: typeof action === "string" ? action : undefined,
    "aria-disabled": isEarly,
    onClick: () => {
      if (typeof action === "string") console.run(action);
      else if (!isEarly) void player.dispatch(action);
    },
  });
  const more = (
    <>
      {tryNext.more} <Icon name="down" size={12} />
    </>
  );
  return (
    <section aria-labelledby={heading} className={css["tryNext"]}>
      <span id={heading}>{tryNext.heading}</span>
      <Button look="solid" {...propsOf(first)}>
        {first.label}
      </Button>
      <Disclosure name="try" label={more}>
        {suggestions.map(
          (one) =>
            one !== first && (
              <button key={one.kind} type="button" {...propsOf(one)}>
                {one.label}
              </button>
            ),
        )}
        <hr />
        {EXAMPLE_COMMANDS.map((action) => (
          <button key={action} type="button" {...propsOf({ action })}>
            <code>{action}</code>
          </button>
        ))}
      </Disclosure>
    </section>
  );
}
