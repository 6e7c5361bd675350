/** The four tabs. Only unfolded panels are in the page: the others cost nothing, and are fetched when they are opened. */
import { type RefObject, Suspense, useEffect, useRef } from "react";
import { useText } from "../../i18n/use-text.ts";
import { usePlayer } from "../../playback/live/use.ts";
import { Tabs } from "../../shared/ui/tabs.tsx";
import { type Panel, TABS } from "./panel.ts";
import css from "./side.module.css";
import type { Choice, Choose } from "./use-choice.ts";

interface Props {
  readonly panels: readonly Panel[];
  /** The panel that is shown until another is chosen. */
  readonly first: string;
  readonly choice: Choice;
  readonly choose: Choose;
}

export function Side({ panels, first, choice, choose }: Props) {
  const text = useText();
  const player = usePlayer();
  const named = (name: string | undefined) => panels.find(({ id }) => id === name);
  const topOf = (name: string) => panels.find(({ tab }) => tab === name)?.id;
  const { id: shown, tab } = named(choice.id) ?? named(first) ?? { id: first, tab: "story" };
  useEffect(() => player.tabOpened(shown), [player, shown]);

  const rules = named("rules");
  const content = (
    <>
      {panels
        .filter((panel) => panel.tab === tab)
        .map((panel) => (
          <Fold
            key={panel.id}
            panel={panel}
            open={panel.title === undefined || (choice.open[panel.id] ?? panel.open === true)}
            asked={choice.id === panel.id && choice.by !== "hand" ? choice : null}
            onToggle={(open) => choose(open ? panel.id : topOf(tab), "hand", { [panel.id]: open })}
          />
        ))}
      {rules === undefined || rules.tab === tab ? null : (
        <button type="button" className={css["title"]} onClick={() => choose(rules.id, "page")}>
          {rules.title}
        </button>
      )}
    </>
  );
  return (
    <Tabs
      label={text("tab.list")}
      tabs={TABS.map((id) => ({ id, title: text(`tabs.${id}`), content }))}
      value={tab}
      onChange={(to) => choose(topOf(to), "page", {})}
    />
  );
}

interface FoldProps {
  readonly panel: Panel;
  readonly open: boolean;
  /** It was asked for from afar. */
  readonly asked: Choice | null;
  readonly onToggle: (open: boolean) => void;
}

function Fold({ panel: { id, title, content }, open, asked, onToggle }: FoldProps) {
  const text = useText();
  const fold = useRef<HTMLDivElement>(null);
  useInSight(fold, asked);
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

/** It and the panels above it grow as they are fetched: it is kept in sight until the reader's hand takes over. */
function useInSight(fold: RefObject<HTMLElement | null>, asked: Choice | null): void {
  useEffect(() => {
    const element = fold.current;
    const tab = element?.parentElement;
    if (!element || !tab || asked === null) return undefined;
    // The button that asked may be gone with its tab.
    if (asked.by === "page" && document.activeElement === document.body) element.focus({ preventScroll: true });
    const sizes = new ResizeObserver(() => {
      // On a phone the whole page scrolls, and a link shall open on the stage.
      if (asked.by === "link") tab.scrollTop = element.offsetTop;
      else element.scrollIntoView({ block: "nearest" });
    });
    for (const child of tab.children) sizes.observe(child);
    const over = new AbortController();
    over.signal.addEventListener("abort", () => sizes.disconnect());
    for (const type of ["pointerdown", "wheel", "keydown"])
      addEventListener(type, () => over.abort(), { signal: over.signal, capture: true, passive: true });
    return () => over.abort();
  }, [fold, asked]);
}
