/** The colours in `tokens.css` that canvases and exported images use. */
export const COLOR_TOKENS = [
  "paper",
  "raised",
  "sunk",
  "line",
  "line-strong",
  "mark",
  "ink",
  "ink-2",
  "ink-3",
  "focus",
  "on-term",
  "following",
  "leading",
  "leading-ink",
  "leading-wash",
  "asking",
  "asking-wash",
  "keeping",
  "keeping-wash",
  "danger",
  "danger-wash",
  "cause",
  "accent",
  "accent-wash",
] as const;

export type ColorToken = (typeof COLOR_TOKENS)[number];
