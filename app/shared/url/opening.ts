/** The images that a lesson's page shows until its scripts arrive. */

/** The sizes of the picture's room, in pixels at a font size of 16. A phone's room is as high as its picture asks. */
export const OPENING_ROOMS = {
  low: { width: 1_302, height: 404 },
  wide: { width: 1_376, height: 547 },
  narrow: { width: 366, height: 444 },
} as const;

export interface ImageLook {
  readonly lang: string;
  readonly theme: "light" | "dark";
}

export const openingPath = (id: string, { lang, theme }: ImageLook, room: keyof typeof OPENING_ROOMS): string =>
  `story/${id}/opening.${lang}.${theme}.${room}.svg`;

export const posterPath = (id: string, { lang, theme }: ImageLook, isNarrow: boolean): string =>
  `story/${id}/poster.${lang}.${theme}${isNarrow ? ".narrow" : ""}.svg`;
