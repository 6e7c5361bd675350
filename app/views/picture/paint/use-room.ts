import { type RefCallback, useMemo } from "react";
import { useSize } from "../../../shared/ui/use-size.ts";
import type { Room } from "../scene/layout.ts";

/** An element's size in rem. It is zero until it is known. */
export function useRoom(): readonly [RefCallback<HTMLElement>, Room] {
  const [measure, size] = useSize();
  const room = useMemo(() => {
    const rem = Number.parseFloat(getComputedStyle(document.documentElement).fontSize);
    return { width: (size?.width ?? 0) / rem, height: (size?.height ?? 0) / rem };
  }, [size]);
  return [measure, room];
}
