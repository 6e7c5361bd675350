import { Popover as Radix } from "radix-ui";
import type { ReactNode } from "react";
import { anchorStyle } from "./anchor.ts";
import css from "./controls.module.css";
import { useReturnFocus } from "./focus.ts";
import { portalContainer } from "./landmark.ts";

interface Props {
  readonly label: string;
  readonly x: number;
  readonly y: number;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

/** A popover at a position in the window, in CSS pixels. */
export function PopoverAt({ label, x, y, onClose, children }: Props) {
  useReturnFocus();
  return (
    <Radix.Root open onOpenChange={(open) => (open ? undefined : onClose())}>
      <Radix.Anchor asChild>
        <span aria-hidden style={anchorStyle(x, y)} />
      </Radix.Anchor>
      <Radix.Portal container={portalContainer()}>
        <Radix.Content className={css["popover"]} aria-label={label} sideOffset={14} collisionPadding={8}>
          {children}
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}
