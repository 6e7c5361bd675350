import type { ComponentProps } from "react";
import { along, headingAt, type Path } from "./geometry.ts";
import type { Room } from "./layout.ts";
import css from "./picture.module.css";

/** A layer for lines, in the layout's own pixels. */
export function Sheet({ room: { width, height }, ...svg }: { readonly room: Room } & ComponentProps<"svg">) {
  return <svg className={css["sheet"]} viewBox={`0 0 ${width} ${height}`} aria-hidden {...svg} />;
}

/** @param at the length along the path at which it points */
export function Arrowhead({ path, at }: { readonly path: Path; readonly at: number }) {
  const { x, y } = along(path, at);
  return <path d="M-7-6 0 0-7 6" transform={`translate(${x} ${y}) rotate(${headingAt(path, at)})`} />;
}
