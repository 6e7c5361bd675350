/** Defines `<lockstep-story>`, and declares it for React's JSX. It does not import React at run time. */
import type { DetailedHTMLProps, HTMLAttributes } from "react";
import "./element.ts";
import type { StoryElement } from "./element.ts";
import type { MountOptions } from "./embed.ts";
import type { EventOf, StageEventMap } from "./protocol.ts";

/** React 19 passes a prop such as `onlockstep-leader` to `addEventListener`. */
type Listeners = {
  [Type in keyof StageEventMap as `onlockstep-${Type}`]?: (event: CustomEvent<EventOf<Type>>) => void;
};

export type StoryProps = DetailedHTMLProps<HTMLAttributes<StoryElement>, StoryElement> & MountOptions & Listeners;

declare module "react" {
  namespace JSX {
    interface IntrinsicElements {
      "lockstep-story": StoryProps;
    }
  }
}
