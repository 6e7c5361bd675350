/** Every sandbox page has these four tabs, and each tab holds panels. */
import type { ReactNode } from "react";

export const TABS = ["story", "state", "code", "setup"] as const;

export interface Panel {
  /** Links store the open panel's id, so it must never change. */
  readonly id: string;
  readonly tab: (typeof TABS)[number];
  /** A panel without a title is its tab's main content, and cannot be collapsed. */
  readonly title?: ReactNode;
  /** Whether it starts expanded. */
  readonly open?: boolean;
  readonly content: ReactNode;
}
