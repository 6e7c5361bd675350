/** Views that can be taken away as a picture say so here, while they are shown. Share lists them. */
import { useEffect } from "react";

export interface Saveable {
  /** Stands in the file's name. */
  readonly id: string;
  readonly label: readonly [english: string, chinese: string];
  /** A whole SVG document with its width and height. Without one, the element is copied as it is shown. */
  readonly svg?: () => string | Promise<string>;
  readonly element?: () => Element | null;
}

export const saveables = new Map<string, Saveable>();

export function useSaveable(view: Saveable): void {
  useEffect(() => {
    saveables.set(view.id, view);
    return () => void saveables.delete(view.id);
  });
}
