import type { Micros } from "../../base/units.ts";
import type { Replay } from "../replay.ts";

/** For each kind of fact: whether it is so at an instant. */
export type Judges<Fact extends { readonly is: string }> = {
  readonly [Is in Fact["is"]]: (fact: Fact & { readonly is: Is }, replay: Replay, at: Micros) => boolean;
};
