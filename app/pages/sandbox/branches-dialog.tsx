/** The dialog that compares the current branch with another, and lists, renames and deletes branches. */
import { useCallback, useState } from "react";
import {
  type Branch,
  BRANCH_NAME_MAX,
  type Branches,
  divergenceOf,
  LINK_LIMITS,
  type Micros,
  type RunRecording,
  SECOND,
  TIMINGS,
} from "../../../engine/index.ts";
import css from "../../features/branches/branches.module.css";
import { BranchComparison } from "../../features/branches/comparison.tsx";
import { type BranchStrings, MESSAGES } from "../../features/branches/messages.ts";
import { nameOf } from "../../features/branches/names.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { usePlayer, useRunState } from "../../playback/live/use.ts";
import { originOf } from "../../playback/store/selectors.ts";
import { readRunState, type RunState } from "../../playback/store/run-state.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Dialog } from "../../shared/ui/dialog.tsx";
import { TextField } from "../../shared/ui/field.tsx";
import { useAsync } from "../../shared/ui/use-async.ts";

export default function BranchesDialog({ compared }: { readonly compared: number }) {
  const strings = MESSAGES[useLanguage().lang];
  const player = usePlayer();
  const run = useAsync(useCallback(() => player.recording(), [player]));
  if (!run || run instanceof Error) return null;
  return (
    <Dialog wide title={strings.heading} close={strings.stage.close} onClose={() => player.compare(undefined)}>
      <Comparison {...{ run, compared, strings }} />
    </Dialog>
  );
}

interface Props {
  readonly run: RunRecording;
  readonly compared: number;
  readonly strings: BranchStrings;
}

function Comparison({ run, compared, strings }: Props) {
  const player = usePlayer();
  const origin = useRunState(originOf);
  const [{ name, futures: branches = [] }, setEdited] = useState<Branches>(run);
  const other = branches[compared] ?? run;
  const fork = useFork(run, other);
  const shown = { ...run, name };
  const change = (part: Branches): void => {
    setEdited({ name, futures: branches, ...part });
    void player.setBranches({ name, futures: branches, ...part });
  };
  const remove = (i: number): void => {
    change({ futures: branches.toSpliced(i, 1) });
    player.compare(branches.length === 1 ? undefined : Math.max(0, compared - (i <= compared ? 1 : 0)));
  };
  const go = (): void => {
    void player.switchBranch(compared);
    player.compare(undefined);
  };
  const names = [nameOf(shown, other, origin, strings), nameOf(other, shown, origin, strings)] as const;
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
          const called = nameOf(branch, shown, origin, strings);
          const rename = (given: string | undefined): void =>
            change({ futures: branches.with(i, { ...branch, name: given }) });
          return (
            <li key={i}>
              <NameField name={branch.name} defaultName={called} strings={strings} onChange={rename} />
              <Button
                aria-label={`${strings.compare}: ${called}`}
                aria-pressed={i === compared}
                {...(i === compared && { look: "quiet" })}
                onClick={() => player.compare(i)}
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

/** Renaming a branch does not rerun the comparison. */
function useFork(run: RunRecording, { commands, n, at }: Branch) {
  const player = usePlayer();
  return useAsync(
    useCallback(() => {
      const state = readRunState(player.runId);
      const until = horizonOf(run, { commands, n, at }, state);
      return player.compute((engine) => engine.compare([run, { spec: run.spec, commands }], originOf(state), until));
    }, [player, run, commands, n, at]),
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

/** Branches that have just diverged run on for this many election timeouts, plus one lease TTL. */
const ELECTIONS = 4;

/** The time up to which two branches are compared: as far as either has run, and long enough to show an effect. */
function horizonOf({ spec, commands }: RunRecording, other: Branch, state: RunState): Micros {
  const { headAt, headN, loadedStory, recordEndsAt } = state;
  if (recordEndsAt !== undefined) return recordEndsAt;
  const { tick, electionTicks, electionSpreadTicks } = TIMINGS[spec.config.timing];
  const settles = ELECTIONS * (electionTicks + electionSpreadTicks) * tick + (spec.config.lab?.params.ttl ?? 0);
  const { n = 0, at = 0 } = divergenceOf(commands, other.commands) ?? {};
  // A run file may name a divergence that would take minutes to reach.
  if (n > headN + LINK_LIMITS.events) return headAt;
  const storyEnds =
    loadedStory === undefined ? 0 : loadedStory.plot.startsAt + Math.round(loadedStory.plot.endsAt * SECOND);
  return Math.max(headAt, other.at, storyEnds, at + settles);
}
