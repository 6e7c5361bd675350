import { type ComponentType, createContext } from "react";
import type { StageLayout } from "./geometry.ts";

/** Lets a page replace the stage's clients with its own layout, layer and headline. */
export interface StageExtensionProps {
  readonly arrange: (members: readonly string[], size: Pick<StageLayout, "width" | "height" | "scale">) => StageLayout;
  readonly Layer: ComponentType<{ readonly layout: StageLayout }>;
  readonly Headline: ComponentType;
}

export const StageExtension = createContext<StageExtensionProps | undefined>(undefined);
