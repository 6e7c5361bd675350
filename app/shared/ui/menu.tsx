import { DropdownMenu as Radix } from "radix-ui";
import { type ReactNode, useId } from "react";
import { anchorStyle } from "./anchor.ts";
import css from "./controls.module.css";
import { portalContainer } from "./landmark.ts";

export interface MenuEntry {
  readonly id: string;
  readonly title: string;
  readonly danger?: boolean;
  readonly disabled?: boolean;
  readonly separated?: boolean;
  readonly why?: string;
  /** In a panel, it is a button in the first row. */
  readonly isMain?: boolean;
  readonly onSelect: () => void;
}

interface Props {
  readonly label: string;
  readonly title: string;
  /** Facts in place of the title. They make the menu a panel, which is a sheet on a phone. */
  readonly about?: ReactNode;
  readonly entries: readonly MenuEntry[];
  /** The position in the window, in CSS pixels. */
  readonly x: number;
  readonly y: number;
  /** A panel stands this far to the right of that position, beside what it is about. */
  readonly width?: number;
  /** If opened by keyboard, the first entry gets the focus. */
  readonly byKey: boolean;
  readonly onClose: () => void;
  /** Takes the focus when the menu has closed. */
  readonly returnTo: HTMLElement | SVGElement | null;
}

/** Waits until the menu itself has taken the focus. */
function focusSoon(item: HTMLElement | null): void {
  if (item !== null) requestAnimationFrame(() => item.focus());
}

export function MenuAt({ label, title, about, entries, x, y, width = 1, byKey, onClose, returnTo }: Props) {
  const aboutId = useId();
  return (
    <Radix.Root open onOpenChange={(open) => (open ? undefined : onClose())} modal={false}>
      <Radix.Trigger asChild>
        <span aria-hidden style={anchorStyle(x, y, width)} />
      </Radix.Trigger>
      <Radix.Portal container={portalContainer()}>
        <Radix.Content
          className={css["menu"]}
          aria-label={label}
          aria-describedby={about === undefined ? undefined : aboutId}
          data-about={about === undefined ? undefined : ""}
          side={about === undefined ? "bottom" : "right"}
          align={about === undefined ? "start" : "center"}
          sideOffset={2}
          collisionPadding={8}
          loop
          onCloseAutoFocus={(event) => {
            event.preventDefault();
            if (returnTo !== null && (document.activeElement === null || document.activeElement === document.body))
              returnTo.focus({ preventScroll: true });
          }}
        >
          <Radix.Label id={aboutId} className={css["menuLabel"]}>
            {about ?? title}
          </Radix.Label>
          {entries.flatMap((entry, i) => [
            entry.separated === true ? <Radix.Separator key={`${entry.id}-rule`} className={css["menuRule"]} /> : null,
            <Radix.Item
              key={entry.id}
              ref={i === 0 && byKey ? focusSoon : undefined}
              className={css["menuItem"]}
              disabled={entry.disabled === true}
              data-danger={entry.danger === true ? "" : undefined}
              data-main={entry.isMain === true ? "" : undefined}
              onSelect={entry.onSelect}
              // A menu may open under the pointer, and Radix would take the end of the opening click for a choice.
              onPointerUp={(event) => event.preventDefault()}
            >
              <span>
                {entry.title}
                {entry.why === undefined ? null : <small>{entry.why}</small>}
              </span>
            </Radix.Item>,
          ])}
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}
