/** Describes the entries of the log grid in sentences. */
import { type MemberView, namedChange, nameOf, type ProcessId, type SimulationView } from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import { cellAt } from "../../../shared/view/entries.ts";
import { isCutShort } from "../../stage/log/rows.ts";
import { ENTRY_MESSAGES } from "./entry-messages.ts";

type Logs = Pick<SimulationView, "members" | "logs" | "etcd" | "topology">;

export function cellState(member: Pick<MemberView, "applied" | "commit" | "durable">, index: number) {
  if (index <= member.applied) return "applied";
  if (index <= member.commit) return "committed";
  return index <= member.durable ? "durable" : "volatile";
}

/** Describes one member's entry in full. */
export function describeEntry({ lang, text }: Language, view: Logs, id: ProcessId, index: number): string {
  const messages = ENTRY_MESSAGES[lang];
  const [member, log] = [view.members.get(id), view.logs.get(id)];
  const [name, cell] = [nameOf(view, id), cellAt(log, index)];
  if (log !== undefined && index < log.firstIndex)
    return (isCutShort(log) ? messages.logOlder : messages.logCompacted)(name, log.firstIndex - 1);
  if (member === undefined || cell === undefined) return messages.logNone(name, index);
  const isAboutMembers = cell.kind === "config" || cell.label.startsWith("publish ");
  const label = isAboutMembers ? namedChange(cell.label, (other) => nameOf(view, other)) : cell.label;
  const what = text(`log.kind.${cell.kind}`, { label });
  return messages.logEntry(name, index, what, cell.term, messages.logState[cellState(member, index)]);
}
