/** What the live picture of a described cluster adds. Other runs do not load it. */
import { type ComponentType, createContext, use } from "react";
import { type LayoutMaker, layoutOf } from "../../../picture/scene/layout.ts";
import type { Scene } from "../../../picture/scene.ts";

interface Sites {
  readonly layOut: LayoutMaker;
  readonly SiteButtons?: ComponentType<{ readonly scene: Scene }>;
}

export const SitesContext = createContext<Sites>({ layOut: layoutOf });

export const useSites = (): Sites => use(SitesContext);
