/** The sandbox's tabs and collapsible panels. Only expanded panels are rendered, and each loads when first opened. */
import { type ReactNode, type RefObject, Suspense, useEffect, useRef } from "react";
import { useText } from "../../i18n/use-text.ts";
import { usePlayer } from "../../playback/live/use.ts";
import { Tabs } from "../../shared/ui/tabs.tsx";
import css from "./side.module.css";
import type { Choose, PanelChoice } from "./use-choice.ts";

/** Every sandbox page has these four tabs, and each tab holds panels. */
const TABS = ["story", "state", "code", "setup"] as const;

export interface Panel {
  /** Links store the open panel's id, so it must never change. */
  readonly id: string;
  readonly tab: (typeof TABS)[number];
  /** A panel without a title is its tab's main content, and cannot be collapsed. */
  readonly title?: ReactNode;
  readonly open?: boolean;
  readonly content: ReactNode;
}

interface Props {
  readonly panels: readonly Panel[];
  /** The panel that is shown until another is chosen. */
  readonly first: string;
  readonly choice: PanelChoice;
  readonly choose: Choose;
}

export function SidePanels({ panels, first, choice, choose }: Props) {
  const text = useText();
  const player = usePlayer();
  const named = (name: string | undefined) => panels.find(({ id }) => id === name);
  const topOf = (name: string) => panels.find(({ tab }) => tab === name)?.id;
  const { id: shown, tab } = named(choice.id) ?? named(first) ?? { id: first, tab: "story" };
  useEffect(() => player.tabOpened(shown), [player, shown]);

  const rules = named("rules");
  return (
    <Tabs
      label={text("tab.list")}
      tabs={TABS.map((id) => ({ id, title: text(`tabs.${id}`) }))}
      value={tab}
      onChange={(to) => choose(topOf(to), "page", {})}
    >
      {panels
        .filter((panel) => panel.tab === tab)
        .map((panel) => (
          <PanelSection
            key={panel.id}
            panel={panel}
            open={panel.title === undefined || (choice.open[panel.id] ?? panel.open === true)}
            requested={choice.id === panel.id && choice.by !== "hand" ? choice : null}
            onToggle={(open) => choose(open ? panel.id : topOf(tab), "hand", { [panel.id]: open })}
          />
        ))}
      {rules === undefined || rules.tab === tab ? null : (
        <button type="button" className={css["title"]} onClick={() => choose(rules.id, "page")}>
          {rules.title}
        </button>
      )}
    </Tabs>
  );
}

interface PanelSectionProps {
  readonly panel: Panel;
  readonly open: boolean;
  /** Set if a link or a button elsewhere opened this panel. */
  readonly requested: PanelChoice | null;
  readonly onToggle: (open: boolean) => void;
}

function PanelSection({ panel: { id, title, content }, open, requested, onToggle }: PanelSectionProps) {
  const text = useText();
  const fold = useRef<HTMLDivElement>(null);
  useScrollIntoView(fold, requested);
  return (
    <div ref={fold} className={css["fold"]} data-panel={id} tabIndex={-1}>
      {title === undefined ? null : (
        <h2>
          <button type="button" className={css["title"]} aria-expanded={open} onClick={() => onToggle(!open)}>
            {title}
          </button>
        </h2>
      )}
      <Suspense fallback={<p className={css["coming"]}>{text("tab.coming")}</p>}>{open ? content : null}</Suspense>
    </div>
  );
}

/** Panels grow as they load, so this keeps the panel in view until the user scrolls, clicks or types. */
function useScrollIntoView(fold: RefObject<HTMLElement | null>, requested: PanelChoice | null): void {
  useEffect(() => {
    const element = fold.current;
    const tab = element?.parentElement;
    if (!element || !tab || requested === null) return undefined;
    // The button that opened the panel may have been removed with its tab.
    if (requested.by === "page" && document.activeElement === document.body) element.focus({ preventScroll: true });
    const sizes = new ResizeObserver(() => {
      // On a phone the whole page scrolls, and a link should open with the stage in view.
      if (requested.by === "link") tab.scrollTop = element.offsetTop;
      else element.scrollIntoView({ block: "nearest" });
    });
    for (const child of tab.children) sizes.observe(child);
    const over = new AbortController();
    over.signal.addEventListener("abort", () => sizes.disconnect());
    for (const type of ["pointerdown", "wheel", "keydown"])
      addEventListener(type, () => over.abort(), { signal: over.signal, capture: true, passive: true });
    return () => over.abort();
  }, [fold, requested]);
}
