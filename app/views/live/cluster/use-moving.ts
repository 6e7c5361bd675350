import { useEffect, useMemo, useState } from "react";
import { useMedia } from "../../../shared/ui/use-media.ts";
import type { StageLayout } from "./geometry.ts";

const MOVE_MS = 400;

const sidesIn = (layout: StageLayout): string => layout.grounds.map(({ ids }) => ids.join()).join("|");

/** Animates members to their new positions when the sides of a partition change. */
export function useMoving(to: StageLayout | null): StageLayout | null {
  const still = useMedia("(prefers-reduced-motion: reduce)");
  const [last, setLast] = useState(to);
  const [from, setFrom] = useState<StageLayout | null>(null);
  const [part, setPart] = useState(1);
  if (last !== to) {
    setLast(to);
    if (last !== null && to !== null && !still && sidesIn(last) !== sidesIn(to)) {
      setFrom(from === null ? last : between(from, last, part));
      setPart(0);
    }
  }
  useEffect(() => {
    if (from === null) return undefined;
    const began = performance.now();
    let frame = requestAnimationFrame(function move() {
      const gone = Math.min(1, (performance.now() - began) / MOVE_MS);
      setPart(gone * gone * (3 - 2 * gone));
      if (gone < 1) frame = requestAnimationFrame(move);
      else setFrom(null);
    });
    return () => cancelAnimationFrame(frame);
  }, [from]);
  return useMemo(() => (from === null || to === null ? to : between(from, to, part)), [from, to, part]);
}

function between(from: StageLayout, to: StageLayout, part: number): StageLayout {
  const mix = (a: number, b: number): number => a + (b - a) * part;
  const places = Array.from(to.places, ([id, place]) => {
    const { x, y, rim } = from.places.get(id) ?? place;
    return [id, { x: mix(x, place.x), y: mix(y, place.y), rim: mix(rim, place.rim) }] as const;
  });
  return { ...to, disc: mix(from.disc, to.disc), places: new Map(places), moving: true };
}
