/** Turns the layout's pixels into styles. They are in rem, so the picture grows with the page's font. */
import type { CSSProperties } from "react";
import "../../../shared/ui/css.ts";
import { termHue } from "../../../shared/draw/term-hue.ts";
import type { Box, Point } from "../marks/geometry.ts";

export const rem = (pixels: number): string => `${Math.round(pixels * 625) / 10_000}rem`;

export const pointStyle = ({ x, y }: Point): CSSProperties => ({ left: rem(x), top: rem(y) });

export const sizeStyle = ({ width, height }: Pick<Box, "width" | "height">): CSSProperties => ({
  width: rem(width),
  height: rem(height),
});

/** @param within the corner of the positioned element around it */
export function boxStyle({ x, y, width, height }: Box, within?: Point): CSSProperties {
  return { left: rem(x - (within?.x ?? 0)), top: rem(y - (within?.y ?? 0)), width: rem(width), height: rem(height) };
}

export const translation = ({ x, y }: Point): string => `translate(${rem(x)}, ${rem(y)})`;

/** For a box that slides when its place changes. */
export const slidingStyle = (box: Box): CSSProperties => ({ ...sizeStyle(box), transform: translation(box) });

export const termStyle = (term: number): CSSProperties => ({ "--term-hue": termHue(term) });

/** The value of an attribute that is either present or absent. */
export const flag = (isSet: boolean | undefined): "" | undefined => (isSet === true ? "" : undefined);
