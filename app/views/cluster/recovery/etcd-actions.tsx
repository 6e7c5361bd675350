/** etcd's recovery actions. Each button types an operator's commands into the console, to show how it is done. */
import { type ReactNode, useState } from "react";
import { joinLine, restoreLine, restoresWithBump, saveLine } from "../../../../engine/console.ts";
import { NEWEST, type ProcessId } from "../../../../engine/index.ts";
import { useLanguage, useText } from "../../../i18n/use-text.ts";
import { usePlayer, useView, useRunState } from "../../../playback/live/use.ts";
import type { Mirror } from "../../../playback/store/mirror.ts";
import { leaderId } from "../../../playback/store/selectors.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { Check } from "../../../shared/ui/field.tsx";
import css from "./ways-out.module.css";

interface Typing {
  readonly type: (line: string) => void;
}

const NONE: readonly string[] = [];
const foldersOf = ({ etcd }: Mirror): readonly string[] => etcd?.console?.folders ?? NONE;

export function Recover({
  survivor,
  forGood,
  type,
}: Typing & { readonly survivor: ProcessId | null; readonly forGood: boolean }) {
  const text = useText();
  const [bump, setBump] = useState(false);
  const release = useRunState(({ spec }) => spec.config.etcd?.release ?? NEWEST);
  const backups = useView(({ etcd }) => etcd?.console?.backups ?? NONE);
  const folder = useView(({ recovery }) => `restored-${recovery.restoreCount + 1}.etcd`);
  if (useView(foldersOf).includes(folder)) return null;
  if (survivor === null && backups.length === 0) return <RecoveryRow label={text("way.majority.nothing")} />;
  const machine = survivor ?? "n1";
  return (
    <RecoveryRow label={text(forGood ? "way.majority.lost" : "way.majority.down")}>
      {survivor === null ? null : (
        <Button onClick={() => type(saveLine(survivor))}>{text("way.save", { id: survivor })}</Button>
      )}
      {backups.map((file) => (
        <Button key={file} look="solid" onClick={() => type(restoreLine(release, { file, folder, machine, bump }))}>
          {text("way.restore", { file })}
        </Button>
      ))}
      {backups.length > 0 && restoresWithBump(release) ? (
        <Check label={text("way.bump")} checked={bump} onChange={setBump} />
      ) : null}
    </RecoveryRow>
  );
}

/** Starts restored members without interrupting the console's running command, so a watch stays open. */
export function StartRestored() {
  const text = useText();
  const player = usePlayer();
  const client = useView(({ etcd }) => etcd?.console?.id ?? null);
  const folders = useView(foldersOf);
  if (client === null) return null;
  const start = (folder: string): void =>
    void player.dispatch({
      type: "console",
      client,
      input: { do: "run", args: ["etcd", `--data-dir=${folder}`], stdin: "" },
    });
  return (
    <RecoveryRow label={text("way.restored")}>
      {folders.map((folder) => (
        <Button key={folder} look="solid" onClick={() => start(folder)}>
          {text("way.start", { folder })}
        </Button>
      ))}
    </RecoveryRow>
  );
}

export function Grow({ id, type }: Typing & { readonly id: ProcessId }) {
  const text = useText();
  const leader = useView(leaderId);
  return (
    <RecoveryRow label={text("way.small")}>
      <Button look="solid" disabled={leader === null} onClick={() => type(joinLine(id))}>
        {text("way.small.do", { id })}
      </Button>
    </RecoveryRow>
  );
}

const largest =
  (size: "dbSize" | "dbSizeInUse") =>
  ({ etcd }: Mirror): number =>
    Math.max(0, ...Array.from(etcd?.members.values() ?? [], (member) => member[size]));

export function Full({ type }: Typing) {
  const { text, number } = useLanguage();
  const revision = useView(({ etcd }) => etcd?.revision ?? 1);
  const size = number(useView(largest("dbSize")) / 1_000);
  const used = number(useView(largest("dbSizeInUse")) / 1_000);
  return (
    <RecoveryRow label={text("way.full", { size, used })}>
      <Button onClick={() => type(`compaction ${revision}`)}>{text("way.compact")}</Button>
      <Button onClick={() => type("defrag --cluster")}>{text("way.defragment")}</Button>
      <Button onClick={() => type("alarm disarm")}>{text("way.disarm")}</Button>
    </RecoveryRow>
  );
}

/** One problem, with the buttons that fix it. */
export function RecoveryRow({ label, children }: { readonly label: string; readonly children?: ReactNode }) {
  return (
    <div className={css["way"]}>
      <p>{label}</p>
      {children}
    </div>
  );
}
