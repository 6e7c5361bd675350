import type { PartLabels, Staging } from "../../../engine/api/replay.ts";

/** The names that an exercise gives its members, such as "(a)", in the members' order. An empty one stands for none. */
export type Labels = readonly string[];

/** For the labels of typed logs. A story's labels may be as long as a member's name. */
export const LABEL_LENGTH_MAX = 12;

/** Members are named n1, n2 and so on, and keep their labels when another one is removed. */
export function labelOf(labels: Labels | undefined, member: string): string {
  const label = labels?.[Number(member.slice(1)) - 1] ?? "";
  // A label that repeats the name adds nothing.
  return label.toLowerCase() === member ? "" : label;
}

/** A story's labels for its members, in the members' order. */
export function memberLabels(labels: PartLabels = {}): Labels {
  const numbers = Object.keys(labels).map((name) => Number(/^n(\d+)$/.exec(name)?.[1] ?? 0));
  return Array.from({ length: Math.max(0, ...numbers) }, (_, i) => labels[`n${i + 1}`] ?? "");
}

/** Labels often differ only in their ends, so a long one keeps its end. */
export const abridgedLabel = (label: string): string =>
  label.length <= LABEL_LENGTH_MAX ? label : `…${label.slice(1 - LABEL_LENGTH_MAX).replace(/^\p{Cs}/u, "")}`;

/** The labels with which a story's run is an exercise on the Raft page. Undefined for any other story. */
export const exerciseLabels = (staging: Staging | undefined): Labels | undefined =>
  staging?.isPaper && memberLabels(staging.labels).map(abridgedLabel);

/** Appends a label to an accessible name. */
export const withLabelText = (name: string, label: string | undefined): string => (label ? `${name}, ${label}` : name);
