/** Words the editor's marks: where the clients are, what ended one, and what the search found. */
import { clientName, type LabClientView } from "../../../../engine/index.ts";
import { type ClientTrouble, type LabConfig } from "../../../../engine/lab-stories.ts";
import type { Lang } from "../../../i18n/lang.ts";
import type { Position } from "../../../views/debugger/position.ts";
import { secondsText } from "../../search/describe.ts";
import { serverRoleOf } from "../../search/lab-terms.ts";
import { SEARCH_MESSAGES } from "../../search/messages.ts";
import type { Finding } from "./finding.ts";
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

export function findingNote({ line, trial, failure }: Finding, lab: LabConfig, lang: Lang): LineNote {
  const [messages, [fault]] = [CODE_MESSAGES[lang], trial.faults];
  const cause =
    fault === undefined
      ? messages.noFault
      : messages.inject[fault.kind]({
          who: clientName(fault.client),
          duration: fault.duration === null ? messages.ever : secondsText(fault.duration, lang),
          server: fault.target === "leader" ? messages.servers[serverRoleOf(lab)] : "",
        });
  return {
    line,
    title: cause + SEARCH_MESSAGES[lang].colon,
    text: messages.damage[failure.kind],
    action: messages.watch,
  };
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
