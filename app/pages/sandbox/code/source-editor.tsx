/** Edits a source as its files: a client alone, or a module and its driver. Its props count the lines of the whole source. */
import { useEffect, useState } from "react";
import { driverOffset, type Files, joinSource, placeOf, splitSource } from "../../../../engine/api/lock-labs.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useMedia } from "../../../shared/ui/use-media.ts";
import css from "./code.module.css";
import { withModule } from "./drafting.ts";
import { DriverBar, FileName } from "./driver-bar.tsx";
import { Editor } from "./editor.tsx";
import type { ClientMark, LineNote } from "./marks.ts";
import { CODE_MESSAGES } from "./messages.ts";
import type { Program } from "./use-program.ts";

interface Props {
  readonly program: Program;
  readonly clients: readonly ClientMark[];
  readonly notes: readonly LineNote[];
  /** The line of the client that the user steps. Its file comes to the front. */
  readonly steppedLine: number | undefined;
  readonly onBreakpoints: (lines: readonly number[]) => void;
  readonly onAction: (note: LineNote) => void;
}

type Breakpoints = Readonly<Record<keyof Files, readonly number[]>>;

/** A smaller window shows one file at a time, because two would have only a few lines each. */
const ROOM_FOR_BOTH = "(width >= 56rem) and (height >= 64rem)";

/** Where a driver starts to use its module. A short editor would otherwise only repeat the guesses. */
const callsIn = (driver: string): number => Math.max(0, driver.search(/^.*\bsubject[.(]/m));

export function SourceEditor({ program, clients, notes, steppedLine, onBreakpoints, onAction }: Props) {
  const messages = useMessages(CODE_MESSAGES);
  const { text, outcome, edit } = program;
  const { module, driver } = splitSource(text);
  const offset = driverOffset(text);
  const stepped = steppedLine === undefined ? undefined : placeOf(text, steppedLine);

  const showsBoth = useMedia(ROOM_FOR_BOTH) && driver !== undefined;
  const noted = notes.map(({ line }) => placeOf(text, line).file);
  const [shown, setShown] = useState<keyof Files>("module");
  const [followed, setFollowed] = useState<number>();
  if (followed !== steppedLine) {
    setFollowed(steppedLine);
    if (stepped !== undefined) setShown(stepped.file);
  }

  const [breakpoints, setBreakpoints] = useState<Breakpoints>({ module: [], driver: [] });
  useEffect(
    () => onBreakpoints([...breakpoints.module, ...breakpoints.driver.map((line) => line + offset)]),
    [breakpoints, offset, onBreakpoints],
  );
  if (driver === undefined && (shown === "driver" || breakpoints.driver.length > 0)) {
    setShown("module");
    setBreakpoints({ ...breakpoints, driver: [] });
  }

  function within<Mark extends { readonly line: number }>(file: keyof Files, marks: readonly Mark[]): Mark[] {
    return marks.flatMap((mark) => {
      const place = placeOf(text, mark.line);
      return place.file === file ? [{ ...mark, line: place.line }] : [];
    });
  }

  function shownLineIn(file: keyof Files): number | undefined {
    if (stepped?.file === file) return stepped.line;
    // A syntax error must not scroll the editor away from the cursor.
    return stepped === undefined && outcome && "spec" in outcome ? within(file, notes)[0]?.line : undefined;
  }

  const propsOf = (file: keyof Files) => ({
    isHidden: !showsBoth && file !== shown,
    clients: within(file, clients),
    notes: within(file, notes),
    shownLine: shownLineIn(file),
    onBreakpoints: (lines: readonly number[]) => setBreakpoints((before) => ({ ...before, [file]: lines })),
  });
  return (
    <>
      <DriverBar {...{ program, noted }} shown={showsBoth ? "both" : shown} onShow={setShown} />
      <div
        className={css["files"]}
        data-both={showsBoth ? "" : undefined}
        data-has-driver={driver === undefined ? undefined : ""}
      >
        {showsBoth && <FileName file="module" noted={noted} />}
        <Editor
          {...propsOf("module")}
          text={module}
          label={messages.editor}
          onEdit={(next, isWhole) =>
            edit(withModule(text, next, isWhole), isWhole || splitSource(next).driver !== undefined)
          }
          onAction={onAction}
        />
        {showsBoth && <FileName file="driver" noted={noted} />}
        {driver !== undefined && (
          <Editor
            {...propsOf("driver")}
            text={driver}
            opensAt={showsBoth ? callsIn(driver) : 0}
            label={messages.driverEditor}
            onEdit={(next, isWhole) => edit(joinSource({ module, driver: next }), isWhole)}
            onAction={(note) => onAction({ ...note, line: note.line + offset })}
          />
        )}
      </div>
    </>
  );
}
