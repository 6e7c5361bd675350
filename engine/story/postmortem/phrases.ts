import type { Micros } from "../../base/units.ts";
import { roughTime } from "../narrator/phrases.ts";
import type { Localized } from "../story.ts";

/** For running text, in which a Chinese character follows the unit without a space. */
export function duration(time: Micros): Localized {
  const [en, zh] = roughTime(time);
  return [en, zh.replace("ms", "毫秒")];
}

export const capitalized = ([en, zh]: Localized): Localized => [en.charAt(0).toUpperCase() + en.slice(1), zh];
