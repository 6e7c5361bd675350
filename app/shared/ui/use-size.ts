import { type RefCallback, useCallback, useState } from "react";

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** The size of an element's content box in whole CSS pixels; null until it is known. */
export function useSize(): readonly [RefCallback<HTMLElement>, Size | null] {
  const [size, setSize] = useState<Size | null>(null);
  const ref = useCallback((element: HTMLElement | null) => {
    if (element === null) return undefined;
    const measure = (): void => {
      const width = Math.round(element.clientWidth);
      const height = Math.round(element.clientHeight);
      setSize((before) => (before?.width === width && before.height === height ? before : { width, height }));
    };
    measure();
    let reported: Size | undefined;
    let frame = 0;
    // WebKit can report a size from an unfinished layout. It then raises an error if the element is still observed when
    // that layout settles, so each change is followed by a frame without observation.
    const observer = new ResizeObserver(([entry]) => {
      measure();
      if (entry?.contentRect.width === reported?.width && entry?.contentRect.height === reported?.height) return;
      reported = entry?.contentRect;
      observer.unobserve(element);
      frame = requestAnimationFrame(() => observer.observe(element));
    });
    observer.observe(element);
    return () => {
      cancelAnimationFrame(frame);
      observer.disconnect();
    };
  }, []);
  return [ref, size];
}
