/** Stands where a part of the page could not be fetched: the rest goes on, and the part can be asked for again. */
import { type ComponentType, useState } from "react";
import { useText } from "../../i18n/use-text.ts";

export function unfetched<Props extends object>(again: () => ComponentType<Props>): ComponentType<Props> {
  return function Unfetched(props) {
    const text = useText();
    const [Part, setPart] = useState<ComponentType<Props> | null>(null);
    const fetchAgain = (): void => {
      refetchStyles();
      setPart(again);
    };
    return Part !== null ? (
      <Part {...props} />
    ) : (
      <p role="alert" className="failed">
        {text("app.unfetched")}{" "}
        <button type="button" onClick={fetchAgain}>
          {text("app.fetch-again")}
        </button>
      </p>
    );
  };
}

/** A style sheet that did not come is not asked for a second time by itself. */
function refetchStyles(): void {
  for (const link of document.querySelectorAll<HTMLLinkElement>("link[rel=stylesheet]"))
    if (link.sheet === null) link.replaceWith(link.cloneNode());
}
