import { useEffect } from "react";

/** Names the browser's tab. An empty title leaves it as it is. */
export function usePageTitle(title: string): void {
  useEffect(() => {
    if (title !== "") document.title = `${title} · Lockstep`;
  }, [title]);
}
