/** The button for the controls that have no room in a row. They open above it. */
import { createContext, type ReactNode, useCallback, useEffect, useRef, useState } from "react";
import { useMessages } from "../../../i18n/store.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { useReturnFocus } from "../../../shared/ui/focus.ts";
import { CONTROL_MESSAGES } from "./messages.ts";
import css from "./more.module.css";

/** Closes the list that a control is in. A fault that was chosen there must not stay hidden behind it. */
export const CloseMore = createContext<(() => void) | null>(null);

export function More({ children }: { readonly children: ReactNode }) {
  const { more } = useMessages(CONTROL_MESSAGES);
  const [isOpen, setOpen] = useState(false);
  const close = useCallback(() => setOpen(false), []);
  const group = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // A dialog that one of its buttons has opened lives inside it.
    const closeOutside = ({ target }: PointerEvent): void => {
      if (target instanceof Element && !group.current?.contains(target) && !target.closest("dialog")) setOpen(false);
    };
    addEventListener("pointerdown", closeOutside);
    return () => removeEventListener("pointerdown", closeOutside);
  }, []);
  return (
    <div
      ref={group}
      className={css["more"]}
      role="presentation"
      onKeyDown={({ key }) => key === "Escape" && setOpen(false)}
    >
      <Button aria-label={more} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        ⋯
      </Button>
      {isOpen && (
        <MoreTools>
          <CloseMore value={close}>{children}</CloseMore>
        </MoreTools>
      )}
    </div>
  );
}

function MoreTools({ children }: { readonly children: ReactNode }) {
  useReturnFocus();
  return <div data-more="">{children}</div>;
}
