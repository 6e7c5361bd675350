/** Field schemas shared by commands and run configs, for validating links. */
import * as v from "valibot";
import { HOUR, type Micros, MILLION, SECOND } from "../../base/units.ts";
import { isProcessId } from "../command.ts";

export const LATENCY_MAX: Micros = 10 * SECOND;
export const FSYNC_MAX: Micros = HOUR;

/** A safe integer in [min, max]. */
export function integer(min: number, max = Number.MAX_SAFE_INTEGER) {
  return v.pipe(v.number(), v.safeInteger(), v.minValue(min), v.maxValue(max));
}

export function text(max: number) {
  return v.pipe(v.string(), v.maxLength(max));
}

export function list<Item extends v.GenericSchema>(item: Item, max: number) {
  return v.pipe(v.array(item), v.maxLength(max));
}

export function processId() {
  return v.pipe(v.string(), v.guard(isProcessId));
}

export function linkEnds() {
  return v.strictObject({ from: processId(), to: processId() });
}

export function linkQuality() {
  const [latency, probability] = [integer(1, LATENCY_MAX), integer(0, MILLION)];
  return v.pipe(
    v.strictObject({
      latencyMin: latency,
      latencyMax: latency,
      lossPerMillion: probability,
      duplicatePerMillion: probability,
      reorderPerMillion: probability,
    }),
    v.check(({ latencyMin, latencyMax }) => latencyMin <= latencyMax),
  );
}

export function diskQuality() {
  return v.pipe(
    v.strictObject({ fsyncMin: integer(1, FSYNC_MAX), fsyncMax: integer(1, FSYNC_MAX), tornWrites: v.boolean() }),
    v.check(({ fsyncMin, fsyncMax }) => fsyncMin <= fsyncMax),
  );
}
