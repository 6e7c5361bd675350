import { type ComponentType, lazy, useState } from "react";
import { loadLang } from "../../i18n/language.ts";
import { defineMessages } from "../../i18n/messages.ts";
import { currentLang, useMessages } from "../../i18n/store.ts";
import { ErrorBoundary } from "./error-boundary.tsx";

const MESSAGES = defineMessages({
  en: { failed: "This part of the page could not be loaded. The run continues.", retry: "Load it again" },
  zh: { failed: "这一部分无法加载。运行仍在继续。", retry: "重新加载" },
});

type Load<Props> = () => Promise<{ readonly default: ComponentType<Props> }>;

/**
 * React's `lazy` for a part of the sandbox. It also waits for the dictionary, so that no control appears without its
 * label, and it contains a failure to load or render within that part.
 */
export function lazyPanel<Props extends object>(load: Load<Props>): ComponentType<Props> {
  return lazy(async () => {
    try {
      const [{ default: Panel }] = await Promise.all([load(), loadLang(currentLang())]);
      return {
        default: (props: Props) => (
          <ErrorBoundary>
            <Panel {...props} />
          </ErrorBoundary>
        ),
      };
    } catch {
      return { default: (props: Props) => <LoadFailed load={load} props={props} /> };
    }
  });
}

function LoadFailed<Props extends object>({ load, props }: { readonly load: Load<Props>; readonly props: Props }) {
  const messages = useMessages(MESSAGES);
  const [Panel, setPanel] = useState<ComponentType<Props> | null>(null);
  const retry = (): void => {
    reloadFailedStyles();
    setPanel(() => lazyPanel(load));
  };
  if (Panel !== null) return <Panel {...props} />;
  return (
    <p role="alert" className="failed">
      {messages.failed}{" "}
      <button type="button" onClick={retry}>
        {messages.retry}
      </button>
    </p>
  );
}

/** Browsers do not request a failed style sheet again unless its element is replaced. */
function reloadFailedStyles(): void {
  for (const link of document.querySelectorAll<HTMLLinkElement>("link[rel=stylesheet]"))
    if (link.sheet === null) link.replaceWith(link.cloneNode());
}
