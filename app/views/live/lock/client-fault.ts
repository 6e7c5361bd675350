/** The faults that leave a client running and connected, so that nothing else on its card shows them. */
import { type Account, type Micros, type ProcessId, SECOND } from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import { noteText } from "../../picture/headline/note-text.ts";

export interface ClientFault {
  /** It replaces the client's position until `until`. */
  readonly label: string;
  readonly until: Micros;
  /** It stays on the card, because the damage can come long after the fault. */
  readonly sentence: string;
}

const FAULTS = new Set(["request-delayed", "reply-lost", "clock"]);
/** How long the label of a fault without a duration is shown. */
const LINGERS: Micros = 2 * SECOND;

/** The client's latest such fault, unless it has crashed since. */
export function clientFault(account: Account, id: ProcessId, language: Language): ClientFault | null {
  const note = account.events.findLast(
    ({ process, what }) => process === id && (FAULTS.has(what) || what === "crashed"),
  );
  if (note === undefined || note.what === "crashed") return null;
  const delay = account.spans.find(({ kind, began }) => kind === "delayed" && began === note.event);
  return {
    label: language.find(`fault.${note.what}`) ?? note.what,
    until: delay === undefined ? note.at + LINGERS : (delay.to ?? Infinity),
    sentence: noteText(note, account, language).title,
  };
}
