/** The Details and Settings drawers. Only expanded panels are rendered, and each loads when it is first opened. */
import { type RefObject, useEffect, useRef } from "react";
import { useMessages } from "../../i18n/store.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Icon } from "../../shared/ui/icon.tsx";
import { FRAME_MESSAGES } from "../../views/live/sandbox/messages.ts";
import css from "./drawer.module.css";
import { type Panel, setPanelOpen, toggleDrawer, usePanelState } from "./panel-state.ts";
import { focusOnMount } from "../../shared/ui/focus.ts";
import { WhileLoading } from "../../views/boundary/lazy-panel.tsx";

export function Drawer({ panels }: { readonly panels: readonly Panel[] }) {
  const messages = useMessages(FRAME_MESSAGES);
  const name = usePanelState((state) => state.drawer);
  if (name === null) return null;
  const close = (): void => {
    toggleDrawer(name);
    document.querySelector<HTMLElement>("[data-menu=site] > summary")?.focus();
  };
  return (
    <aside key={name} className={css["drawer"]} aria-label={messages[name]}>
      <header>
        {messages[name]}
        <Button
          ref={focusOnMount}
          look="quiet"
          square
          aria-label={messages.close}
          onClick={close}
          onKeyDown={({ key }) => key === "Escape" && close()}
        >
          <Icon name="close" />
        </Button>
      </header>
      {panels.map((panel) => (panel.drawer === name ? <PanelSection key={panel.id} panel={panel} /> : null))}
    </aside>
  );
}

function PanelSection({ panel }: { readonly panel: Panel }) {
  const messages = useMessages(FRAME_MESSAGES);
  const section = useRef<HTMLDivElement>(null);
  const isOpen = usePanelState(({ open }) => open[panel.id]) ?? panel.open === true;
  useScrollIntoView(
    section,
    usePanelState(({ latest }) => (latest?.id === panel.id && latest.scrolls ? latest : null)),
  );
  return (
    <div ref={section} className={css["fold"]} data-panel={panel.id} tabIndex={-1}>
      <h2>
        <button
          type="button"
          className={css["title"]}
          aria-expanded={isOpen}
          onClick={() => setPanelOpen(panel, !isOpen)}
        >
          {panel.title}
        </button>
      </h2>
      <WhileLoading value={<p className={css["coming"]}>{messages.tabLoading}</p>}>
        {isOpen ? panel.content : null}
      </WhileLoading>
    </div>
  );
}

/** Panels grow as they load, so this keeps the panel in view until the user scrolls, clicks or types. */
function useScrollIntoView(section: RefObject<HTMLElement | null>, request: object | null): void {
  useEffect(() => {
    const element = section.current;
    const drawer = element?.parentElement;
    if (!element || !drawer || request === null) return undefined;
    const sizes = new ResizeObserver(() => drawer.scrollTo({ top: element.offsetTop }));
    for (const child of drawer.children) sizes.observe(child);
    const over = new AbortController();
    over.signal.addEventListener("abort", () => sizes.disconnect());
    for (const type of ["pointerdown", "wheel", "keydown"])
      addEventListener(type, () => over.abort(), { signal: over.signal, capture: true, passive: true });
    return () => over.abort();
  }, [section, request]);
}
