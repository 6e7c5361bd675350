/** A button that shows a list of links and buttons. Unlike `MenuAt`, it works without scripts and loads nothing. */
import type { ReactNode } from "react";
import "../styles/disclosure.css";
import { closeMenusOnUse } from "./close-menus.ts";

interface Props {
  /** Tells the menus apart, for styles and for code that moves the focus. */
  readonly name: string;
  readonly label: ReactNode;
  readonly opens?: "up";
  readonly children: ReactNode;
}

/** The name of the open menu that React has removed in its current update. */
let removed: string | undefined;

/**
 * When a page has loaded, React replaces its placeholder, including the header. That would close a menu that the user
 * has just opened, so this ref opens the new copy.
 */
function staysOpen(menu: HTMLDetailsElement): () => void {
  const name = menu.dataset["menu"];
  if (name === removed) {
    menu.open = true;
    menu.querySelector("summary")?.focus();
  }
  return () => {
    if (menu.open) removed = name;
    queueMicrotask(() => (removed = undefined));
  };
}

export function Disclosure({ name, label, opens, children }: Props) {
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions, jsx-a11y/click-events-have-key-events -- its summary is the control
    <details ref={staysOpen} data-menu={name} data-opens={opens} onClick={closeMenusOnUse}>
      <summary>{label}</summary>
      <div>{children}</div>
    </details>
  );
}
