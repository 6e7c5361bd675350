/** The timeline's event marks, and which of them have room for a label. */
import type { Hold, Micros, Note } from "../../../engine/index.ts";
import type { Language } from "../../i18n/language.ts";
import { processName } from "./note-line.tsx";

export interface TimelineMark {
  readonly at: Micros;
  readonly kind: "harm" | "fault" | "split" | "election" | "expiry";
  readonly words: string;
}

/** @param held the lock holds, in a lock run */
export function marksOf(
  language: Language,
  notes: readonly Note[],
  held: readonly Hold[] | undefined,
): readonly TimelineMark[] {
  const expiry = (at: Micros): TimelineMark => ({ at, kind: "expiry", words: language.text("timeline.expiry") });
  const noted = notes.map((note): TimelineMark => {
    const { at, what, means } = note;
    if (what === "election-started") return { at, kind: "election", words: language.text("timeline.election") };
    if (means !== "harm" && means !== "fault")
      return { ...expiry(at), words: language.find(`timeline.${what}`) ?? expiry(at).words };
    return {
      at,
      kind: what === "partitioned" || what === "cut-off" ? "split" : means,
      words: faultLabel(language, note, held !== undefined),
    };
  });
  const expired = (held ?? []).flatMap((hold) => (hold.expired === true && hold.to !== null ? [expiry(hold.to)] : []));
  return [...noted, ...expired].toSorted((a, b) => a.at - b.at);
}

/** Keeps the last of the marks of one kind on one pixel. A label that would overlap the next mark is left out. */
export function placeMarks(marks: readonly TimelineMark[], x: (at: Micros) => number, width: number, scale: number) {
  const apart = [...new Map(marks.map((mark) => [`${mark.kind} ${Math.round(x(mark.at))}`, mark]))];
  return apart.map(([key, mark], i) => {
    const left = x(mark.at);
    const next = apart[i + 1]?.[1];
    const room = (next === undefined ? width : x(next.at)) - left - 18 * scale;
    // A Chinese character is about as wide as two letters.
    const letters = mark.words.replaceAll(/\p{Script=Han}/gu, "..").length;
    return { ...mark, key, left, fits: letters * 6.5 * scale <= room };
  });
}

function groupSizes(groups: string): string {
  return groups
    .split(" | ")
    .map((group) => group.split(" ").length)
    .join(" | ");
}

/** A short label: the process, and the fault. */
function faultLabel({ find }: Language, { what, process, figures }: Note, inLab: boolean): string {
  const groups = figures["groups"];
  if (typeof groups === "string") return `${find(`fault.${what}`) ?? what} ${groupSizes(groups)}`;
  const named = process === null ? null : processName(process, inLab);
  const subject = named ?? [figures["from"], figures["to"]].filter(Boolean).join(" → ");
  const short = find(`fault.${what}`) ?? what;
  return subject === "" ? short : `${subject} ${short}`;
}
