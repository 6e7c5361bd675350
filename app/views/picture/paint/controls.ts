/** What a live run adds to the picture. Without it, the picture only shows. */
import type { ComponentProps, ReactNode } from "react";
import type { Flight, ProcessId } from "../../../../engine/index.ts";
import type { LogCursor } from "../../stage/log/model.ts";
import type { Following } from "../model/follow.ts";
import type { Point } from "../marks/geometry.ts";
import type { LinkContent } from "../scene/link-content.ts";
import type { Scene } from "../scene.ts";

export interface PictureProps {
  readonly scene: Scene;
  readonly controls?: PictureControls | undefined;
  /** A story has no other control than this. */
  readonly memberAction?: PictureControls["memberAction"];
}

export interface Action {
  readonly label: string;
  readonly isBusy?: boolean;
  readonly run: () => void;
}

/** A position in the window, in CSS pixels. */
export interface Opening extends Point {
  /** Of the element that was clicked. */
  readonly width: number;
  readonly byKey: boolean;
}

/** The ids of a link's two ends. */
export type LinkId = `${ProcessId} ${ProcessId}`;

export interface PictureControls {
  readonly following: Following;
  /** The click on a member's disc. */
  readonly memberAction: (id: ProcessId) => Action & { readonly description: string };
  readonly linkAction: (link: LinkContent) => Action;
  /** Names the button that opens a member's panel or a client's menu. */
  readonly menuLabel: (name: string) => string;
  readonly open: (what: ProcessId | LinkId | "keys" | "clients" | "log" | "legend", at: Opening) => void;
  readonly onPoint: (member: ProcessId | null) => void;
  /** The messages that can be held or dropped now. */
  readonly flights: readonly Flight[];
  readonly flightLabel: (flight: Flight) => string;
  readonly openFlight: (flight: Flight, at: Opening) => void;
  readonly linksLabel: string;
  readonly log: {
    readonly props: ComponentProps<"div">;
    readonly cursor: LogCursor | null;
    /** Describes the cursor's entry to a screen reader. */
    readonly about: string;
  };
  readonly footerOf: ((id: ProcessId) => ReactNode) | null;
  /** The parts of the headings that open menus. */
  readonly clientsHead: (scene: Scene) => ReactNode;
  readonly storeHead: (text: string) => ReactNode;
}

/** Under the element that the user has clicked. A key press has no clicks. */
export function openingOf({ currentTarget, detail }: { currentTarget: Element; detail?: number }): Opening {
  const { x, bottom, width } = currentTarget.getBoundingClientRect();
  return { x, y: bottom, width, byKey: (detail ?? 0) === 0 };
}
