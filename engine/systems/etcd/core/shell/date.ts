/** `date`, which prints the simulated machine's wall clock. Its time zone is UTC. */
import { calendarDate } from "../../../../base/calendar.ts";
import { type Micros, SECOND } from "../../../../base/units.ts";
import { Unsupported } from "./filters/filter.ts";

const MONTHS = "January February March April May June July August September October November December".split(" ");
/** 1 January 1970 was a Thursday. */
const WEEKDAYS = "Thursday Friday Saturday Sunday Monday Tuesday Wednesday".split(" ");
const SECONDS_IN_DAY = 86_400;

const OPTION_FORMATS: ReadonlyMap<string | undefined, string> = new Map([
  [undefined, "+%a %b %e %T %Z %Y"],
  ["-I", "+%F"],
  ["-Iseconds", "+%FT%T%:z"],
]);
const SHORTHANDS: Readonly<Record<string, string>> = { F: "%Y-%m-%d", T: "%H:%M:%S", R: "%H:%M", D: "%m/%d/%y" };

export function date(args: readonly string[], wallClock: Micros): string {
  const operands = args.filter((arg) => arg !== "-u" && arg !== "--utc");
  const format = OPTION_FORMATS.get(operands[0]) ?? operands[0] ?? "";
  if (operands.length > 1 || !format.startsWith("+")) throw new Unsupported(operands.join(" "));
  return `${formatted(format.slice(1), fieldsAt(wallClock))}\n`;
}

function formatted(format: string, fields: Readonly<Record<string, string | undefined>>): string {
  return format.replaceAll(/%([^A-Za-z%]*.?)/g, (conversion, name: string) => {
    const shorthand = SHORTHANDS[name];
    const value = shorthand === undefined ? fields[name] : formatted(shorthand, fields);
    if (value === undefined) throw new Unsupported(`+${conversion}`);
    return value;
  });
}

const padded = (number: number, width = 2): string => String(Math.floor(number)).padStart(width, "0");

function fieldsAt(wallClock: Micros): Readonly<Record<string, string | undefined>> {
  const seconds = Math.floor(wallClock / SECOND);
  const days = Math.floor(seconds / SECONDS_IN_DAY);
  const { year, month, day } = calendarDate(days);
  return {
    Y: String(year),
    y: padded(year % 100),
    m: padded(month),
    B: MONTHS[month - 1],
    b: MONTHS[month - 1]?.slice(0, 3),
    d: padded(day),
    e: String(day).padStart(2),
    A: WEEKDAYS[days % 7],
    a: WEEKDAYS[days % 7]?.slice(0, 3),
    H: padded((seconds / 3_600) % 24),
    M: padded((seconds / 60) % 60),
    S: padded(seconds % 60),
    s: String(seconds),
    N: `${padded(wallClock % SECOND, 6)}000`,
    "3N": padded((wallClock % SECOND) / 1_000, 3),
    Z: "UTC",
    z: "+0000",
    ":z": "+00:00",
    "%": "%",
  };
}
