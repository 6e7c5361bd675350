/** The selected client's program, with the position of every client that runs it. */
import { DEBUGGER_MESSAGES } from "./messages.ts";
import { useMessages } from "../../../i18n/store.ts";
import { localizeComment } from "../panels/code/comments.ts";
import { listingId, programIn } from "../panels/code/listing-reader.ts";
import { useCallback, useMemo } from "react";
import { clientName, type LabClientView } from "../../../../engine/index.ts";
import {
  linesOfMove,
  type ListingLanguage,
  movesOf,
  paramsOf,
  switchedOffIn,
} from "../../../../engine/api/lock-labs.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { usePlayer, useRunState } from "../../../playback/live/use.ts";
import { type CodeLine, CodePane, type Marker } from "../../code/code-pane.tsx";
import { breakpointKey, linesOf } from "./position.ts";
import { toggleBreakpoint } from "./session.ts";
import { useSession } from "./session-state.ts";
import { usePositionOf } from "./use-clients.ts";

interface Props {
  readonly clients: readonly LabClientView[];
  readonly selected: LabClientView;
  readonly language: ListingLanguage;
  readonly showsNotes: boolean;
  /** Without breakpoints. Each letter then has its client's colour, and none is selected. */
  readonly isWatching?: boolean;
}

export function Listing({ clients, selected, language, showsNotes, isWatching = false }: Props) {
  const { find, lang } = useLanguage();
  const { off } = useMessages(DEBUGGER_MESSAGES);
  const player = usePlayer();
  const positionOf = usePositionOf();
  const breakpoints = useSession((session) => session.breakpoints);
  const program = listingId(selected);
  const lab = useRunState(({ spec }) => spec.config.lab);
  const place = clients.findIndex(({ id }) => id === selected.id);
  const source = linesOf(program, language);
  const lines = useMemo((): readonly CodeLine[] => {
    if (lab?.source)
      return lab.source.text.split("\n").map((text) => ({ text, isStop: false, differs: false, notes: [] }));
    const stops = new Set(movesOf(source).flatMap((move) => linesOfMove(source, move)));
    const isOff = lab && switchedOffIn(programIn(program), linesOf(program, "pseudo"), paramsOf(lab, place));
    return source.map((line, i) => ({
      text: localizeComment(line.text, lang).replaceAll("\t", "  "),
      isStop: !isWatching && stops.has(i),
      differs: line.differs,
      ...(isOff?.(line) && { offLabel: off }),
      notes: line.notes.flatMap((note) => find(`lab.note.${note}`) ?? []),
    }));
  }, [source, find, lang, lab, program, place, off, isWatching]);
  const markersOf = (client: LabClientView): Marker[] => {
    const name = clientName(client.id);
    const background = client.threads.filter((thread) => thread.name !== "main" && thread.step !== null);
    const { line } = positionOf(client);
    const { standing } = client;
    const watched = standing === "holder" || standing === "stale-holder" ? standing : "main";
    const kind: Marker["kind"] = isWatching ? watched : client === selected ? "selected" : "main";
    return [
      ...(line === undefined ? [] : [{ name, line, kind }]),
      ...background.flatMap((thread) =>
        linesOfMove(source, thread)
          .slice(-1)
          .map((at) => ({ name, line: at, kind: "background" }) as const),
      ),
    ];
  };
  const toggle = useCallback((line: number) => toggleBreakpoint(player, program, line), [player, program]);
  return (
    <CodePane
      lines={lines}
      language={lab?.source ? "typescript" : language}
      markers={[selected, ...clients.filter((one) => one !== selected && listingId(one) === program)].flatMap(
        markersOf,
      )}
      showsNotes={showsNotes}
      shownLine={positionOf(selected).line}
      hasBreakpoint={(line) => breakpoints.has(breakpointKey(program, language, line))}
      onBreakpoint={toggle}
    />
  );
}
