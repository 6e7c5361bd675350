/** The names that an exercise gives its members, such as "(a)", in the members' order. An empty one stands for none. */
export type Labels = readonly string[];

export const LABEL_LENGTH_MAX = 12;

/** Members are named n1, n2 and so on, and keep their labels when another one is removed. */
export function labelOf(labels: Labels | undefined, member: string): string {
  const label = labels?.[Number(member.slice(1)) - 1] ?? "";
  // A label that repeats the name adds nothing.
  return label.toLowerCase() === member ? "" : label;
}
