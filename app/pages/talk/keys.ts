/** The keys that presentation clickers send. */

const DIRECTIONS: Readonly<Record<string, "next" | "back">> = {
  PageDown: "next",
  ArrowRight: "next",
  ArrowDown: "next",
  " ": "next",
  PageUp: "back",
  ArrowLeft: "back",
  ArrowUp: "back",
};

export const directionOf = ({ key }: KeyboardEvent): "next" | "back" | undefined => DIRECTIONS[key];

export const isBrowserShortcut = ({ ctrlKey, metaKey, altKey }: KeyboardEvent): boolean => ctrlKey || metaKey || altKey;
