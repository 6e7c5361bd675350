/** The files of the stills, which `scripts/build/stills` writes and the head of index.html requests. */
import type { Lang } from "../../../i18n/lang.ts";
import type { Room } from "../../../views/picture/scene/layout.ts";
import type { StillName } from "./windows.ts";

/** The picture chooses its wordings by their widths. Most systems' fonts are as narrow as Inter, but DejaVu Sans is not. */
export type FontWidth = "narrow" | "wide";

/**
 * A still is the page's markup at its opening, and on the home page also after the leader's crash. Those two moments are
 * nearly equal, but deflate finds only repetitions that are near. So their slices alternate.
 */
export type Slices = readonly (readonly string[])[];

const SLICES = 6;

export function sliced(moments: readonly string[]): Slices {
  return Array.from({ length: SLICES }, (_, i) =>
    moments.map((markup) => markup.slice((markup.length * i) / SLICES, (markup.length * (i + 1)) / SLICES)),
  );
}

export function joined(slices: Slices): string[] {
  return (slices[0] ?? []).map((_, moment) => slices.map((slice) => slice[moment]).join(""));
}

export interface StillKey {
  /** A still uses the class names of one build. */
  readonly version: string;
  readonly name: StillName;
  readonly lang: Lang;
  readonly font: FontWidth;
  readonly window: Room;
}

/** The default export of this module is `Slices` as deflated JSON, in base64. That keeps the site small. */
export function stillPath({ version, name, lang, font, window }: StillKey): string {
  return `stills/${version}/${name}.${lang}.${font}.${window.width}x${window.height}.js`;
}
