/** Reads the output of `etcdctl member list` in its simple, table or JSON form. It keeps no id and no address. */
import * as v from "valibot";
import { MEMBERS_MAX } from "../../../../engine/index.ts";

export const LIST_LENGTH_MAX = 100_000;

/** etcd learns a member's name when that member first starts, so an empty name means that it has not started. */
export interface MemberList {
  readonly voters: readonly string[];
  readonly learners: readonly string[];
}

export type ListProblem =
  | { readonly is: "too-long" | "no-members" | "no-voters" | "bad-json" }
  | { readonly is: "cut-off"; readonly line: number }
  | { readonly is: "too-many"; readonly voters: number };

interface Listed {
  readonly name: string;
  readonly isLearner: boolean;
}

/** etcdctl omits empty and false fields. */
const JsonSchema = v.object({
  members: v.optional(
    v.array(v.object({ name: v.optional(v.string(), ""), isLearner: v.optional(v.boolean(), false) })),
    [],
  ),
});

/** A prompt before or after the JSON may have braces of its own. */
const JSON_START = /\{\s*"(?:header|members)"/u;
const JSON_END = /[\]}]\s*\}/gu;

/** The status column and the separator after it. Prompts, titles, headings and borders have none. */
const STATUS = /(?:^|[,;|│\t])[ "]*(?:un)?started[ "]*([,;|│\t])/iu;

const ADDRESS_COLUMNS = 2;

function fromJson(text: string): Listed[] | ListProblem {
  const last = [...text.matchAll(JSON_END)].at(-1);
  // The JSON is one long line, which some terminals break when it is copied.
  const json = text.slice(0, last && last.index + last[0].length).replaceAll(/[\r\n]/gu, "");
  try {
    return v.parse(JsonSchema, JSON.parse(json)).members;
  } catch {
    return { is: "bad-json" };
  }
}

function fromRows(text: string): Listed[] | ListProblem {
  const members: Listed[] = [];
  for (const [i, line] of text.split(/\r\n?|\n/u).entries()) {
    const status = STATUS.exec(line);
    if (status === null) continue;
    const [name = "", ...others] = line
      .slice(status.index + status[0].length)
      .split(status[1] ?? "")
      .map((cell) => cell.replaceAll('"', "").trim());
    // With a column missing, a learner could be taken for a voter, or an address for a name.
    const learner = others
      .slice(ADDRESS_COLUMNS)
      .findLast((cell) => cell !== "")
      ?.toLowerCase();
    if (learner !== "true" && learner !== "false") return { is: "cut-off", line: i + 1 };
    members.push({ name, isLearner: learner === "true" });
  }
  return members;
}

const COLLATOR = new Intl.Collator("en", { numeric: true });

/** etcdctl sorts by id, which is a hash. Sorted by name, the members of one site or subnet tend to be neighbours. */
const sorted = (members: readonly Listed[]): string[] =>
  members
    .map(({ name }) => name.trim())
    .toSorted((a, b) => Number(a === "") - Number(b === "") || COLLATOR.compare(a, b));

export function readMemberList(pasted: string): MemberList | ListProblem {
  if (pasted.length > LIST_LENGTH_MAX) return { is: "too-long" };
  // Wikis and chat programs keep a table aligned with non-breaking spaces.
  const text = pasted.replaceAll("\u00A0", " ");
  const jsonAt = text.search(JSON_START);
  const members = jsonAt === -1 ? fromRows(text) : fromJson(text.slice(jsonAt));
  if ("is" in members) return members;
  if (members.length === 0) return { is: "no-members" };
  const voters = sorted(members.filter(({ isLearner }) => !isLearner));
  if (voters.length === 0) return { is: "no-voters" };
  if (voters.length > MEMBERS_MAX) return { is: "too-many", voters: voters.length };
  return { voters, learners: sorted(members.filter(({ isLearner }) => isLearner)) };
}
