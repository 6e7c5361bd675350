/** Why typed logs are refused, and what the reader is told about those that are not. Lines count from 1. */

export type LogsProblem = { readonly line: number } & (
  | { readonly why: "no-logs" | "too-many-members" | "header-or-log" | "bad-header" | "transposed" | "pairs" }
  | { readonly why: "not-a-term" | "long-label" | "taken-label" | "repeated-label"; readonly text: string }
  | { readonly why: "title-or-log" | "column"; readonly text: string }
  | { readonly why: "too-many-entries" | "beyond-header"; readonly count: number }
  | { readonly why: "gap" }
  | { readonly why: "falls"; readonly index: number; readonly term: number; readonly previous: number }
  | {
      readonly why: "mismatch";
      readonly index: number;
      readonly term: number;
      readonly otherLine: number;
      readonly mayBeHeader: boolean;
    }
);

/** A line or a column that was skipped, or a line that could have been read in another way. */
export type Note = { readonly line: number } & (
  | { readonly kind: "title" | "rule" | "header" | "header-from-0" | "state" | "may-be-header" | "may-be-pair" }
  | { readonly kind: "may-be-title" | "index-term" | "term-index" | "term-command" }
  | { readonly kind: "column" | "remark"; readonly text: string }
);
