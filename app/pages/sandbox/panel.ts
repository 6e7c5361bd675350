/** Four tabs, the same for every subject: what happens, what is so, why it does so, what if. Each holds panels. */
import type { ReactNode } from "react";

export const TABS = ["story", "state", "code", "setup"] as const;

export interface Panel {
  /** Links name the panel that was open by this, so it never changes. */
  readonly id: string;
  readonly tab: (typeof TABS)[number];
  /** Without one it cannot be folded: it is what its tab is for. */
  readonly title?: ReactNode;
  /** Unfolded until the reader folds it. */
  readonly open?: boolean;
  readonly content: ReactNode;
}
