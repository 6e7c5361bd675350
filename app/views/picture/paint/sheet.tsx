import type { ComponentProps } from "react";
import type { Room } from "../scene/layout.ts";
import css from "./picture.module.css";

/** A layer for lines, in the layout's own pixels. */
export function Sheet({ room: { width, height }, ...svg }: { readonly room: Room } & ComponentProps<"svg">) {
  return <svg className={css["sheet"]} viewBox={`0 0 ${width} ${height}`} aria-hidden {...svg} />;
}
