/** Rulers for Node, which shape text as a browser does. */
import { Ruler } from "../../../app/views/picture/marks/text-fit.ts";
import { widthInDejaVu, widthInInter } from "../../../scripts/build/text-width.ts";

export const RULERS = { Inter: new Ruler(widthInInter), "DejaVu Sans": new Ruler(widthInDejaVu) };

export type FontName = keyof typeof RULERS;
