import { type ComponentType, createContext, type ReactNode, use, useLayoutEffect, useState } from "react";
import { create } from "zustand";
import { loadLang } from "../../i18n/language.ts";
import { defineMessages } from "../../i18n/messages.ts";
import { currentLang, useMessages } from "../../i18n/store.ts";
import { ErrorBoundary } from "./error-boundary.tsx";

const MESSAGES = defineMessages({
  en: { failed: "This part of the page could not be loaded. The run continues.", retry: "Load it again" },
  zh: { failed: "这一部分无法加载。运行仍在继续。", retry: "重新加载" },
});

type Load<Props> = () => Promise<{ readonly default: ComponentType<Props> }>;

export interface Preloadable {
  /** Once this has resolved, the panel is complete in its first render. */
  readonly preload: () => Promise<void>;
}

/** What a lazy panel shows until it has loaded. It does not apply to the panels inside that one. */
export const WhileLoading = createContext<ReactNode>(null);

/**
 * Loads a part of the sandbox on its first render. It also waits for the dictionary, so that no control appears without
 * its label, and it contains a failure to load or render within that part.
 * It never suspends, so callers need no Suspense boundary.
 */
export function lazyPanel<Props extends object>(load: Load<Props>): ComponentType<Props> {
  return firstPanel(async () => (await Promise.all([load(), loadLang(currentLang())]))[0]);
}

/** The same for a part of a sandbox's first picture, whose first words are not in the dictionary. */
export function firstPanel<Props extends object>(load: Load<Props>): ComponentType<Props> & Preloadable {
  const usePanel = create<{ readonly Panel: ComponentType<Props> | null }>(() => ({ Panel: null }));
  let loading: Promise<void> | undefined;
  const loadOnce = async (): Promise<void> => {
    try {
      const { default: Panel } = await load();
      usePanel.setState({ Panel });
    } catch {
      usePanel.setState({ Panel: (props: Props) => <LoadFailed load={load} props={props} /> });
    }
  };
  const preload = (): Promise<void> => (loading ??= loadOnce());
  function LazyPanel(props: Props) {
    const { Panel } = usePanel();
    const placeholder = use(WhileLoading);
    useLayoutEffect(() => void preload(), []);
    return (
      <WhileLoading value={null}>
        <ErrorBoundary>{Panel === null ? placeholder : <Panel {...props} />}</ErrorBoundary>
      </WhileLoading>
    );
  }
  return Object.assign(LazyPanel, { preload });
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
