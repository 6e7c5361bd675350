/** Turns the layout's pixels into styles. They are in rem, so the picture grows with the page's font. */
import type { CSSProperties } from "react";
import "../../../../shared/ui/css.ts";
import { termHue } from "../../../../shared/draw/term-hue.ts";
import type { Box, Point } from "./geometry.ts";

export const rem = (pixels: number): string => `${Number((pixels / 16).toFixed(4))}rem`;

export const pointStyle = ({ x, y }: Point): CSSProperties => ({ left: rem(x), top: rem(y) });

export const sizeStyle = ({ width, height }: Pick<Box, "width" | "height">): CSSProperties => ({
  width: rem(width),
  height: rem(height),
});

export const boxStyle = (box: Box): CSSProperties => ({ ...pointStyle(box), ...sizeStyle(box) });

export const translation = ({ x, y }: Point): string => `translate(${rem(x)}, ${rem(y)})`;

/** For a box that slides when its place changes. */
export const slidingStyle = (box: Box): CSSProperties => ({ ...sizeStyle(box), transform: translation(box) });

export const termStyle = (term: number): CSSProperties => ({ "--term-hue": termHue(term) });

/** The value of an attribute that is either present or absent. */
export const flag = (isSet: boolean | undefined): "" | undefined => (isSet === true ? "" : undefined);
