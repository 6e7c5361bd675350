const MARKS = {
  break: "M9.5 1 3 9h4l-1 6 7-8.5H8.7z",
  fix: "M14.6 4.2 12 6.8 9.2 4l2.6-2.6a4.3 4.3 0 0 0-5.5 5.4l-4.8 4.8a2 2 0 0 0 2.9 2.9l4.8-4.8a4.3 4.3 0 0 0 5.4-5.5",
};

/** A bolt for "Break it" and for a fault, and a wrench for "Fix it". */
export function ChallengeMark({ kind }: { readonly kind: keyof typeof MARKS }) {
  return (
    <svg data-emblem={kind} viewBox="-4 -4 24 24" aria-hidden>
      <path d={MARKS[kind]} />
    </svg>
  );
}
