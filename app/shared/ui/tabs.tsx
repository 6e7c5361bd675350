import { type KeyboardEvent, type ReactNode, Suspense, useId } from "react";
import css from "./controls.module.css";

interface Props {
  readonly label: string;
  readonly tabs: readonly { readonly id: string; readonly title: string }[];
  readonly value: string;
  readonly onChange: (id: string) => void;
  /** The open tab's content. */
  readonly children: ReactNode;
}

/**
 * Tabs that follow the ARIA authoring practices: one tab stop, with arrows, Home and End to switch. Only the open tab
 * is rendered, so its content can load on demand.
 */
export function Tabs({ label, tabs, value, onChange, children }: Props) {
  const base = useId();
  const tabId = (id: string): string => `${base}-tab-${id}`;
  const panelId = `${base}-panel`;

  const onKeyDown = (event: KeyboardEvent<HTMLDivElement>): void => {
    if (event.ctrlKey || event.metaKey || event.altKey || event.shiftKey) return;
    const to =
      tabs[
        placeFor(
          event.key,
          tabs.findIndex(({ id }) => id === value),
          tabs.length,
        )
      ];
    if (to === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    onChange(to.id);
    document.getElementById(tabId(to.id))?.focus();
  };

  return (
    <div className={css["tabs"]}>
      <div className={css["list"]} role="tablist" aria-label={label} tabIndex={-1} onKeyDown={onKeyDown}>
        {tabs.map(({ id, title }) => (
          <button
            key={id}
            type="button"
            role="tab"
            id={tabId(id)}
            className={css["tab"]}
            aria-selected={id === value}
            aria-controls={id === value ? panelId : undefined}
            tabIndex={id === value ? 0 : -1}
            onClick={() => onChange(id)}
          >
            {title}
          </button>
        ))}
      </div>
      <div
        key={value}
        role="tabpanel"
        id={panelId}
        className={css["panel"]}
        aria-labelledby={tabId(value)}
        tabIndex={0}
      >
        <Suspense>{children}</Suspense>
      </div>
    </div>
  );
}

/** The index of the tab that a key selects, or -1 for any other key. */
function placeFor(key: string, from: number, count: number): number {
  if (key === "ArrowRight") return (from + 1) % count;
  if (key === "ArrowLeft") return (from + count - 1) % count;
  if (key === "Home") return 0;
  return key === "End" ? count - 1 : -1;
}
