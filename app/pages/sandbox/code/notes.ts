/** Words the editor's marks: where the clients are, what ended one, and what the search found. */
import { clientName, type LabClientView } from "../../../../engine/index.ts";
import type { ClientTrouble, FoundMistake } from "../../../../engine/api/fault-search.ts";
import type { Lang } from "../../../i18n/lang.ts";
import type { Position } from "../../../views/live/debugger/position.ts";
import { DIAGNOSIS_MESSAGES } from "../../../views/report/diagnosis-messages.ts";
import { mistakeText } from "../../../views/report/diagnosis-text.ts";
import { SEARCH_MESSAGES } from "../../../views/report/messages.ts";
import type { ClientMark, LineNote } from "./marks.ts";
import { CODE_MESSAGES } from "./messages.ts";

export function clientMarksOf(
  clients: readonly LabClientView[],
  positionOf: (client: LabClientView) => Position,
): ClientMark[] {
  return clients.flatMap((client): ClientMark[] => {
    const { line } = positionOf(client);
    const kind = client.standing === "holder" ? "holder" : client.standing === "stale-holder" ? "stale" : "plain";
    return line === undefined ? [] : [{ line: line + 1, name: clientName(client.id), kind }];
  });
}

/** A mistake without a line of its own is noted where the section begins. */
export function mistakeNote(mistake: FoundMistake, source: string, lang: Lang): LineNote {
  const { fix, watch } = DIAGNOSIS_MESSAGES[lang];
  const { title, message, remedy } = mistakeText(mistake, lang);
  const line = mistake.line || Math.max(1, source.split("\n").findIndex((text) => /\bcritical\(/.test(text)) + 1);
  return { line, title: title + SEARCH_MESSAGES[lang].colon, text: `${message} ${fix} ${remedy}`, action: watch };
}

/** One note for each line at which a client ended with an error. */
export function errorNotes(troubles: readonly ClientTrouble[], lang: Lang): LineNote[] {
  const notes = troubles.flatMap(({ client, error, line }) =>
    error === null || !line
      ? []
      : { line, title: CODE_MESSAGES[lang].ends(clientName(client)) + SEARCH_MESSAGES[lang].colon, text: error },
  );
  return notes.filter(({ line }, i) => notes.findIndex((other) => other.line === line) === i);
}
