import { type ComponentType, createContext } from "react";
import type { StageLayout } from "./geometry.ts";

/** What a page puts on the stage in the place of its clients. */
export interface Wing {
  readonly arrange: (members: readonly string[], size: Pick<StageLayout, "width" | "height" | "scale">) => StageLayout;
  readonly Layer: ComponentType<{ readonly layout: StageLayout }>;
  readonly Headline: ComponentType;
}

export const StageExtension = createContext<Wing | undefined>(undefined);
