/** The dialog that compares the current branch with another, and lists, renames and deletes branches. */
import { useCallback, useState } from "react";
import { BRANCH_NAME_MAX, type Branches, type RunRecording, type TopologyView } from "../../../engine/index.ts";
import css from "./branches.module.css";
import { BranchComparison } from "./comparison.tsx";
import { type BranchStrings, MESSAGES } from "./messages.ts";
import { nameOf, namesOf } from "./names.ts";
import { useMessages } from "../../i18n/store.ts";
import { usePlayback } from "../../playback/use.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Dialog } from "../../shared/ui/dialog.tsx";
import { TextField } from "../../shared/ui/field.tsx";
import { useAsync } from "../../shared/ui/use-async.ts";
import { useComparison } from "./use-comparison.ts";

export default function BranchesDialog({ compared, topology }: Pick<Props, "compared" | "topology">) {
  const strings = useMessages(MESSAGES);
  const playback = usePlayback();
  const run = useAsync(useCallback(() => playback.recording(), [playback]));
  if (!run || run instanceof Error) return null;
  return (
    <Dialog wide title={strings.heading} close={strings.stage.close} onClose={() => playback.compare(undefined)}>
      <Comparison {...{ run, compared, strings, topology }} />
    </Dialog>
  );
}

interface Props {
  readonly run: RunRecording;
  readonly compared: number;
  readonly topology?: TopologyView | undefined;
  readonly strings: BranchStrings;
}

function Comparison({ run, compared, strings, topology }: Props) {
  const playback = usePlayback();
  const origin = playback.position().origin;

  const [{ name, futures: branches = [] }, setEdited] = useState<Branches>(run);
  const other = branches[compared] ?? run;
  const { fork } = useComparison(other.commands);
  const shown = { ...run, name };
  const change = (part: Branches): void => {
    setEdited({ name, futures: branches, ...part });
    void playback.setBranches?.({ name, futures: branches, ...part });
  };
  const remove = (i: number): void => {
    change({ futures: branches.toSpliced(i, 1) });
    playback.compare(branches.length === 1 ? undefined : Math.max(0, compared - (i <= compared ? 1 : 0)));
  };
  const go = (): void => {
    void playback.switchBranch(compared);
    playback.compare(undefined);
  };
  const names = namesOf([shown, other], origin, strings, topology);
  return (
    <>
      <BranchComparison {...{ fork, names, strings }}>
        {/* A branch from a link is only known to be valid once it has been compared. */}
        {fork === undefined || fork instanceof Error ? null : (
          <Button look="solid" onClick={go}>
            {strings.go}: {names[1]}
          </Button>
        )}
      </BranchComparison>
      <ul className={css["list"]}>
        <li>
          <NameField {...{ name, strings }} defaultName={names[0]} onChange={(given) => change({ name: given })} />
          {strings.shown}
        </li>
        {branches.map((branch, i) => {
          const called = nameOf(branch, shown, origin, strings, topology);
          const rename = (given: string | undefined): void =>
            change({ futures: branches.with(i, { ...branch, name: given }) });
          return (
            <li key={i}>
              <NameField name={branch.name} defaultName={called} strings={strings} onChange={rename} />
              <Button
                aria-label={`${strings.compare}: ${called}`}
                aria-pressed={i === compared}
                {...(i === compared && { look: "quiet" })}
                onClick={() => playback.compare(i)}
              >
                {strings.compare}
              </Button>
              <Button aria-label={`${strings.remove}: ${called}`} onClick={() => remove(i)}>
                {strings.remove}
              </Button>
            </li>
          );
        })}
      </ul>
    </>
  );
}

interface NameProps {
  readonly name: string | undefined;
  readonly defaultName: string;
  readonly strings: BranchStrings;
  readonly onChange: (name: string | undefined) => void;
}

function NameField({ name = "", defaultName, strings, onChange }: NameProps) {
  return (
    <TextField
      bare
      label={strings.name}
      value={name}
      placeholder={defaultName}
      maxLength={BRANCH_NAME_MAX}
      onChange={(typed) => onChange(typed.trimStart() || undefined)}
    />
  );
}
