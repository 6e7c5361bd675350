/**
 * A still is drawn for one window, but must match the live picture in the reader's. Scaling it would misplace its rows
 * and distort its text. So each length in it is written as `{length across down}`, with its growth per pixel of the
 * window's width and height.
 */
import type { Room } from "../../../views/picture/scene/layout.ts";

const GEOMETRY = / (?:style|d|viewBox|transform|c?x|c?y|r|width|height|stroke-[a-z]+)="[^"]*"/g;
const NUMBER = /-?\d+(?:\.\d+)?/g;
const STRETCHY = /{(-?[\d.]+) (-?[\d.]+) (-?[\d.]+)}/g;

/** The same page in a window that is larger by `step` in one direction. */
export interface Neighbour {
  readonly step: number;
  readonly markup: string;
}

function mapLengths(markup: string, change: (length: string) => string): string {
  return markup.replace(GEOMETRY, (attribute) => attribute.replace(NUMBER, change));
}

function lengthsIn(markup: string): number[] {
  return (markup.match(GEOMETRY) ?? []).flatMap((attribute) => (attribute.match(NUMBER) ?? []).map(Number));
}

export function differsOnlyInLengths(markup: string, other: string): boolean {
  return mapLengths(markup, () => "") === mapLengths(other, () => "");
}

/** A length may jump between two windows, as a font's size does. A jump is no growth, so the smallest rate counts. */
function growthOf(markup: string, neighbours: readonly Neighbour[]): number[] {
  const others = neighbours.map(({ step, markup: other }) => ({ step, lengths: lengthsIn(other) }));
  return lengthsIn(markup).map((length, i) => {
    const rates = others.map(({ step, lengths }) => ((lengths[i] ?? length) - length) / step);
    return rates.sort((a, b) => Math.abs(a) - Math.abs(b))[0] ?? 0;
  });
}

/** Each neighbour must differ from the markup only in its lengths. */
export function makeStretchy(markup: string, wider: readonly Neighbour[], higher: readonly Neighbour[]): string {
  const growths = [growthOf(markup, wider), growthOf(markup, higher)];
  let place = -1;
  return mapLengths(markup, (text) => {
    place += 1;
    const length = Number(Number(text).toFixed(3));
    const rates = growths.map((growth) => Number(growth[place]?.toFixed(4)));
    return rates.every((rate) => rate === 0) ? String(length) : `{${length} ${rates.join(" ")}}`;
  });
}

export function stretch(stretchy: string, from: Room, to: Room): string {
  return stretchy.replace(STRETCHY, (_, length: string, across: string, down: string) => {
    const growth = Number(across) * (to.width - from.width) + Number(down) * (to.height - from.height);
    return (Number(length) + growth).toFixed(3);
  });
}
