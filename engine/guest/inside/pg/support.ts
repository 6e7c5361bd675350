/** The options, queries and types of `pg` that can be tested. A gap is named so that it can start a sentence. */
import { unsupported } from "../kernel.ts";

export interface Notice {
  readonly severity: string;
  /** SQLSTATE. */
  readonly code: string;
  readonly message: string;
}

const OIDS: Readonly<Record<string, number>> = {
  boolean: 16,
  name: 19,
  bigint: 20,
  integer: 23,
  text: 25,
  "integer[]": 1007,
  "character varying": 1043,
  "timestamp without time zone": 1114,
  "timestamp with time zone": 1184,
  interval: 1186,
  numeric: 1700,
  regclass: 2205,
  void: 2278,
};

/** The simulated server has one user and one database, and the host names each session after its client. */
const IGNORED = new Set(["user", "database", "application_name"]);
const OPTION = /(?:-c\s*|--)([\w.]+)=(\S+)/g;

/** Without its type's OID, false would arrive as "f", which is truthy. */
export const oidOf = (type: string, line: number): number => OIDS[type] ?? unsupported(`The type ${type}`, line);

/** The settings among the parameters of a StartupMessage. */
export function settingsIn({ options = "", ...rest }: Readonly<Record<string, string>>): Map<string, string> {
  if ("replication" in rest) unsupported("The option replication");
  if (options.replace(OPTION, "").trim() !== "") unsupported(`The option "${options}"`);
  const switches = [...options.matchAll(OPTION)].map(([, name = "", value = ""]) => [name, value] as const);
  return new Map([...switches, ...Object.entries(rest)].filter(([name]) => !IGNORED.has(name)));
}

export function gapInQuery(
  text: string,
  values: readonly unknown[],
  settings: ReadonlyMap<string, string>,
): string | undefined {
  if (values.some((value) => value !== null && typeof value !== "string")) return "A binary parameter";
  if (/\bapplication_name\b/i.test([text, ...values].join())) return "SQL that uses application_name";
  if (/advisory\w*_shared\s*\(/i.test(text)) return "A shared advisory lock";
  // A real server would return to the connection's settings, and this one to its defaults.
  const [, reset, set] = /\b(?:RESET|DISCARD)\s+(\w+)|(\w+)\s*(?:=|\bTO)\s*DEFAULT\b/i.exec(text) ?? [];
  const name = (reset ?? set ?? "").toLowerCase();
  const isLost = name === "all" ? settings.size > 0 : settings.has(name);
  return isLost ? "Resetting a setting of the connection's options" : undefined;
}

export function gapInReply({ code, message }: Notice): string | undefined {
  if (code === "0A000") return `This SQL (${message.replace("not supported in this simulation: ", "")})`;
  // The user's database may well have the table or the function.
  const isOfSchema = code === "42P01" || (code === "42883" && /^function (?!pg_)/.test(message));
  return isOfSchema ? `SQL that needs your own schema (${message})` : undefined;
}
