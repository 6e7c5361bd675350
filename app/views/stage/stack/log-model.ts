/** The members' logs in plain words, and the members as the heads of their rows. */
import { type ClusterState, entryId, type EntryView, isDown, type ProcessId } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { memberModel, sideModels } from "../cluster/model.ts";
import type { MemberStrings } from "../cluster/strings.ts";
import type { LogModel, LogRow } from "../log/model.ts";
import { entryText, isApplied, type Naming } from "./entry-text.ts";
import type { LogLayout } from "./layout.ts";
import { STACK_MESSAGES } from "./messages.ts";

interface LogFacts extends Pick<LogModel, "first" | "rows"> {
  readonly entries: ReadonlyMap<string, EntryView>;
  readonly revisionOf: (member: ProcessId) => number | undefined;
  readonly marked?: ReadonlySet<string>;
}

export function logInWords(
  facts: LogFacts,
  { columns, hasRevisions }: Pick<LogLayout, "columns" | "hasRevisions">,
  naming: Naming,
): LogModel {
  const { first, entries, revisionOf, marked } = facts;
  const messages = STACK_MESSAGES[naming.lang];
  const rows = facts.rows.map(
    (row): LogRow => ({
      ...row,
      fields: hasRevisions ? [{ text: row.role === "down" ? "–" : String(revisionOf(row.id) ?? "–") }] : [],
      entries: row.entries.map((cell, i) => {
        const index = row.firstIndex + i;
        const entry =
          index >= first && index < first + columns ? entries.get(entryId({ index, term: cell.term })) : undefined;
        if (entry === undefined) return cell;
        const label = entryText(entry, naming)?.join("\n") ?? cell.label.replace(" ", "\n");
        return { ...cell, label, isMarked: marked?.has(entry.id) === true };
      }),
    }),
  );
  if (!hasRevisions) return { first, columns, fields: [], rows };
  const applied = [...entries.values()].filter(isApplied);
  const revisions = Array.from({ length: columns }, (_, i) =>
    String(applied.findLast(({ index }) => index === first + i)?.revision ?? ""),
  );
  return { first, columns, fields: [messages.storeAt], rows, footer: [messages.revisionRow, ...revisions] };
}

export interface HeadModel {
  readonly id: ProcessId;
  /** Its role and term. */
  readonly state: string;
  /** Its side of a partition, and its vote or its count of votes. */
  readonly remark: string;
  readonly lacksQuorum: boolean;
}

export function headModels(cluster: ClusterState, strings: MemberStrings, lang: Lang): HeadModel[] {
  const messages = STACK_MESSAGES[lang];
  const sides = sideModels(cluster, strings);
  return cluster.members.map((member) => {
    const { id, role, term, note, look } = memberModel(member, cluster, strings);
    const place = sides.findIndex(({ ids }) => ids.includes(id));
    const lacksQuorum = sides[place]?.hasQuorum === false;
    const voters = cluster.members.filter((one) => one.term === member.term && one.votedFor === id).length;
    const votes = look === "leader" ? voters : look === "candidate" ? member.votes : 0;
    const vote = votes ? strings.votes(votes, cluster.conf.voters.length) : note;
    const remark = [
      place >= 0 && messages.side(place + 1),
      lacksQuorum && !isDown(member.liveness) ? messages.noQuorum : vote,
    ];
    return {
      id,
      state: `${role} · ${term}`,
      remark: remark.filter(Boolean).join(" · "),
      lacksQuorum: lacksQuorum || look === "isolated",
    };
  });
}

/** The voters that have the entry on disk. */
export function copiesOf(entry: EntryView, rows: readonly LogRow[], durableOf: (id: ProcessId) => number): number {
  const { index, term } = entry;
  const has = ({ firstIndex, entries }: LogRow): boolean =>
    index < firstIndex ? isApplied(entry) : entries[index - firstIndex]?.term === term;
  return rows.filter((row) => has(row) && durableOf(row.id) >= index).length;
}

export function stageLabels(
  { stage, isWatched }: EntryView,
  copies: number,
  voters: number,
  lang: Lang,
): Record<Exclude<EntryView["stage"], "lost">, string> {
  const messages = STACK_MESSAGES[lang];
  return {
    ...messages.stages,
    stored: messages.storedOn(copies, voters),
    ...(stage === "applied" && !isWatched && { told: messages.unwatched }),
  };
}
