/** The configuration parameters that affect locks. Each time is in its parameter's own unit, and 0 disables it. */
import { isInCatalog } from "./catalog.ts";
import { isEngine8 } from "./engine8.ts";
import { fail, unsupported } from "./errors.ts";

const UNITS = {
  lock_timeout: "ms",
  statement_timeout: "ms",
  transaction_timeout: "ms",
  idle_in_transaction_session_timeout: "ms",
  idle_session_timeout: "ms",
  deadlock_timeout: "ms",
  client_connection_check_interval: "ms",
  tcp_user_timeout: "ms",
  tcp_keepalives_idle: "s",
  tcp_keepalives_interval: "s",
  tcp_keepalives_count: "",
} as const;

export type NumericSetting = keyof typeof UNITS;
export type PgSettings = Readonly<
  Record<NumericSetting, number> & Record<"application_name" | "synchronous_commit", string>
>;

/** The default settings. The keepalive values are Linux's defaults. */
export const DEFAULTS: PgSettings = {
  lock_timeout: 0,
  statement_timeout: 0,
  transaction_timeout: 0,
  idle_in_transaction_session_timeout: 0,
  idle_session_timeout: 0,
  deadlock_timeout: 1_000,
  client_connection_check_interval: 0,
  tcp_user_timeout: 0,
  tcp_keepalives_idle: 7_200,
  tcp_keepalives_interval: 75,
  tcp_keepalives_count: 9,
  application_name: "",
  synchronous_commit: "on",
};

const INT_MAX = 2_147_483_647;
const IN_MS = new Map([
  ["d", 86_400_000],
  ["h", 3_600_000],
  ["min", 60_000],
  ["s", 1_000],
  ["ms", 1],
  ["us", 0.001],
]);
const COMMIT_LEVELS = ["local", "remote_write", "remote_apply", "on", "off"];

export function settingNamed(given: string): keyof PgSettings {
  const name = isEngine8() ? given : given.toLowerCase();
  if (Object.hasOwn(DEFAULTS, name)) return name as keyof PgSettings;
  if (!isEngine8() && (name.includes(".") || isInCatalog("setting", name))) unsupported(`the setting "${given}"`);
  return fail("42704", `unrecognized configuration parameter "${given}"`);
}

function invalid(name: string, text: string, hint?: string): never {
  return fail("22023", `invalid value for parameter "${name}": "${text}"`, hint === undefined ? {} : { hint });
}

export function settingFrom(name: keyof PgSettings, text: string): string | number {
  if (name === "application_name") return text;
  if (name !== "synchronous_commit") return parseNumericSetting(name, text) || DEFAULTS[name];
  const level = text
    .toLowerCase()
    .replace(/^(true|yes|1)$/, "on")
    .replace(/^(false|no|0)$/, "off");
  return COMMIT_LEVELS.includes(level) ? level : invalid(name, text, `Available values: ${COMMIT_LEVELS.join(", ")}.`);
}

function parseNumericSetting(name: NumericSetting, text: string): number {
  const own = UNITS[name];
  if (!isEngine8() && /^\s*[-+]?(0[\dx]|[\d.]+e[-+]?\d)/i.test(text)) unsupported(`the number "${text}" in this form`);
  const [, digits, unit = ""] = /^([-+]?(?:\d+(?:\.\d*)?|\.\d+))\s*([^]*)$/.exec(text.trim()) ?? invalid(name, text);
  if (unit !== "" && own === "") invalid(name, text);
  if (unit !== "" && !IN_MS.has(unit))
    invalid(name, text, 'Valid units for this parameter are "us", "ms", "s", "min", "h", and "d".');
  const exact = (Number(digits) * (IN_MS.get(unit || own) ?? 1)) / (IN_MS.get(own) ?? 1);
  // Ties round to even.
  const value = exact % 2 === 0.5 ? Math.floor(exact) : Math.round(exact);
  if (Math.abs(value) > INT_MAX) invalid(name, text, "Value exceeds integer range.");
  const least = name === "deadlock_timeout" ? 1 : 0;
  const [given, min, max] = [value, least, INT_MAX].map((n) => `${n} ${own}`.trim());
  return value >= least
    ? value
    : fail("22023", `${given} is outside the valid range for parameter "${name}" (${min} .. ${max})`);
}

/**
 * Formats a setting in the largest unit that divides it exactly. TCP settings have no unit, because PostgreSQL reads
 * them back from the socket.
 */
export function settingText(settings: PgSettings, name: keyof PgSettings): string {
  const value = settings[name];
  if (typeof value === "string" || value === 0 || name.startsWith("tcp_")) return String(value);
  const [unit, ms] = [...IN_MS].find(([, size]) => value % size === 0) ?? ["ms", 1];
  return `${value / ms}${unit}`;
}
