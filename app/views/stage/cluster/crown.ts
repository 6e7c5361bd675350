/** The leader's crown, as an SVG path. It stands apart from the picture's glyphs, which most stories do not load. */
export const CROWN = "M-9 7-10.8-5-4.5 0 0-8 4.5 0 10.8-5 9 7Z";
