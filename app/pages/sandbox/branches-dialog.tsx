/** The futures of a sandbox's run: the one on the stage beside another, and all in a list. */
import { useCallback, useState } from "react";
import { type Branch, BRANCH_NAME_MAX, type Branches, type Recording } from "../../../engine/index.ts";
import css from "../../features/branches/branches.module.css";
import { BranchComparison } from "../../features/branches/comparison.tsx";
import { nameOf } from "../../features/branches/names.ts";
import { WORDS, type Words } from "../../features/branches/words.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { usePlayer } from "../../playback/live/use.ts";
import { originOf } from "../../playback/store/origin.ts";
import { useWorld } from "../../playback/store/use.ts";
import { readWorld } from "../../playback/store/worlds.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Dialog } from "../../shared/ui/dialog.tsx";
import { TextField } from "../../shared/ui/field.tsx";
import { useAnswer } from "../../shared/ui/use-answer.ts";
import { horizonOf } from "./branch-horizon.ts";

export default function BranchesDialog({ compared }: { readonly compared: number }) {
  const words = WORDS[useLanguage().lang];
  const player = usePlayer();
  const run = useAnswer(useCallback(() => player.recording(), [player]));
  if (!run || run instanceof Error) return null;
  return (
    <Dialog wide title={words.heading} close={words.stage.close} onClose={() => player.compare(undefined)}>
      <Comparison {...{ run, compared, words }} />
    </Dialog>
  );
}

interface Props {
  readonly run: Recording;
  readonly compared: number;
  readonly words: Words;
}

function Comparison({ run, compared, words }: Props) {
  const player = usePlayer();
  const origin = useWorld(originOf);
  const [{ name, futures = [] }, setEdited] = useState<Branches>(run);
  const other = futures[compared] ?? run;
  const fork = useFork(run, other);
  const shown = { ...run, name };
  const change = (part: Branches): void => {
    setEdited({ name, futures, ...part });
    void player.setBranches({ name, futures, ...part });
  };
  const remove = (i: number): void => {
    change({ futures: futures.toSpliced(i, 1) });
    player.compare(futures.length === 1 ? undefined : Math.max(0, compared - (i <= compared ? 1 : 0)));
  };
  const go = (): void => {
    void player.switchBranch(compared);
    player.compare(undefined);
  };
  const names = [nameOf(shown, other, origin, words), nameOf(other, shown, origin, words)] as const;
  return (
    <>
      <BranchComparison {...{ fork, names, words }}>
        {/* One from a link is not known to fit its run before it was compared. */}
        {fork === undefined || fork instanceof Error ? null : (
          <Button look="solid" onClick={go}>
            {words.go}: {names[1]}
          </Button>
        )}
      </BranchComparison>
      <ul className={css["list"]}>
        <li>
          <NameField {...{ name, words }} usual={names[0]} onChange={(given) => change({ name: given })} />
          {words.shown}
        </li>
        {futures.map((future, i) => {
          const called = nameOf(future, shown, origin, words);
          const rename = (given: string | undefined): void =>
            change({ futures: futures.with(i, { ...future, name: given }) });
          return (
            <li key={i}>
              <NameField name={future.name} usual={called} words={words} onChange={rename} />
              <Button
                aria-label={`${words.compare}: ${called}`}
                aria-pressed={i === compared}
                {...(i === compared && { look: "quiet" })}
                onClick={() => player.compare(i)}
              >
                {words.compare}
              </Button>
              <Button aria-label={`${words.remove}: ${called}`} onClick={() => remove(i)}>
                {words.remove}
              </Button>
            </li>
          );
        })}
      </ul>
    </>
  );
}

/** A new name runs nothing again. */
function useFork(run: Recording, { commands, n, at }: Branch) {
  const player = usePlayer();
  return useAnswer(
    useCallback(() => {
      const world = readWorld(player.world);
      const until = horizonOf(run, { commands, n, at }, world);
      return player.compute((engine) => engine.forkOf([run, { spec: run.spec, commands }], originOf(world), until));
    }, [player, run, commands, n, at]),
  );
}

interface NameProps {
  readonly name: string | undefined;
  readonly usual: string;
  readonly words: Words;
  readonly onChange: (name: string | undefined) => void;
}

function NameField({ name = "", usual, words, onChange }: NameProps) {
  return (
    <TextField
      bare
      label={words.name}
      value={name}
      placeholder={usual}
      maxLength={BRANCH_NAME_MAX}
      onChange={(typed) => onChange(typed.trimStart() || undefined)}
    />
  );
}
