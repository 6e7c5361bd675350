/** What the user has opened around the run: a drawer, its panels, the debugger and the help. */
import type { ReactNode } from "react";
import { create } from "zustand";
import type { RunState } from "../../playback/store/run-state.ts";
import { queryParam, setQuery } from "../../shared/url/location.ts";

export type DrawerName = "details" | "settings";

/** A collapsible section of a drawer. */
export interface Panel {
  /** Links store the open panel's id, so it must never change. */
  readonly id: string;
  readonly drawer: DrawerName;
  readonly title: ReactNode;
  readonly open?: boolean;
  readonly content: ReactNode;
}

interface PanelState {
  readonly drawer: DrawerName | null;
  /** The panel that was opened last. `scrolls` is set unless the user opened it by its own title. */
  readonly latest: { readonly id: string; readonly scrolls: boolean } | null;
  /** The panels that were expanded or collapsed, by id. */
  readonly open: Readonly<Record<string, boolean>>;
  /** Whether the lock sandbox shows its Step buttons, variables and breakpoints. */
  readonly isDebugging: boolean;
  readonly isHelpOpen: boolean;
  /** Whether the page-wide shortcuts work. The help has a switch for them. */
  readonly hasPageKeys: boolean;
  /** The request of the last link, which is applied once. */
  readonly appliedLinkTab?: RunState["linkTab"];
}

/** This is global, because a page loads shortly after its run starts and the user may open a drawer meanwhile. */
export const usePanelState = create<PanelState>(() => ({
  drawer: null,
  latest: null,
  open: {},
  isDebugging: queryParam("debug") !== null,
  isHelpOpen: false,
  hasPageKeys: true,
}));

/** The URL follows, so that a reload keeps the debugger open. */
export function setDebugging(isDebugging: boolean): void {
  usePanelState.setState({ isDebugging });
  setQuery({ debug: isDebugging ? "1" : "" });
}

export function toggleDrawer(name: DrawerName): void {
  usePanelState.setState(({ drawer }) => ({ drawer: drawer === name ? null : name, latest: null }));
}

export function setPanelOpen({ id, drawer }: Panel, isOpen: boolean, scrolls = false): void {
  usePanelState.setState(({ open }) => ({
    drawer,
    latest: isOpen ? { id, scrolls } : null,
    open: { ...open, [id]: isOpen },
  }));
}
