/** etcd's recovery actions. Each button types an operator's commands into the console, to show how it is done. */
import { type ReactNode, useState } from "react";
import { joinLine, restoreLine, restoresWithBump, saveLine } from "../../../../../engine/api/console.ts";
import { NEWEST, type ProcessId } from "../../../../../engine/index.ts";
import { useMessages } from "../../../../i18n/store.ts";
import { useLanguage } from "../../../../i18n/use-text.ts";
import { usePlayer, useView, useRunState } from "../../../../playback/live/use.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { leaderId } from "../../../../shared/view/facts.ts";
import { Button } from "../../../../shared/ui/button.tsx";
import { Check } from "../../../../shared/ui/field.tsx";
import { useMemberNamer } from "../../process-name.tsx";
import { RECOVERY_MESSAGES } from "./messages.ts";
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
  const messages = useMessages(RECOVERY_MESSAGES);
  const name = useMemberNamer("title");
  const [bump, setBump] = useState(false);
  const release = useRunState(({ spec }) => spec.config.etcd?.release ?? NEWEST);
  const backups = useView(({ etcd }) => etcd?.console?.backups ?? NONE);
  const folder = useView(({ recovery }) => `restored-${recovery.restoreCount + 1}.etcd`);
  if (useView(foldersOf).includes(folder)) return null;
  if (survivor === null && backups.length === 0) return <RecoveryRow label={messages.majorityNothing} />;
  const machine = survivor ?? "n1";
  return (
    <RecoveryRow label={forGood ? messages.majorityLost : messages.majorityDown}>
      {survivor === null ? null : (
        <Button onClick={() => type(saveLine(survivor))}>{messages.save(name(survivor))}</Button>
      )}
      {backups.map((file) => (
        <Button key={file} look="solid" onClick={() => type(restoreLine(release, { file, folder, machine, bump }))}>
          {messages.restore(file)}
        </Button>
      ))}
      {backups.length > 0 && restoresWithBump(release) ? (
        <Check label={messages.bump} checked={bump} onChange={setBump} />
      ) : null}
    </RecoveryRow>
  );
}

/** Starts restored members without interrupting the console's running command, so a watch stays open. */
export function StartRestored() {
  const messages = useMessages(RECOVERY_MESSAGES);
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
    <RecoveryRow label={messages.restored}>
      {folders.map((folder) => (
        <Button key={folder} look="solid" onClick={() => start(folder)}>
          {messages.start(folder)}
        </Button>
      ))}
    </RecoveryRow>
  );
}

export function Grow({ id, type }: Typing & { readonly id: ProcessId }) {
  const messages = useMessages(RECOVERY_MESSAGES);
  const leader = useView(leaderId);
  const name = useMemberNamer("title");
  return (
    <RecoveryRow label={messages.small}>
      <Button look="solid" disabled={leader === null} onClick={() => type(joinLine(id))}>
        {messages.addAndStart(name(id))}
      </Button>
    </RecoveryRow>
  );
}

const largest =
  (size: "dbSize" | "dbSizeInUse") =>
  ({ etcd }: Mirror): number =>
    Math.max(0, ...Array.from(etcd?.members.values() ?? [], (member) => member[size]));

export function Full({ type }: Typing) {
  const { number } = useLanguage();
  const messages = useMessages(RECOVERY_MESSAGES);
  const revision = useView(({ etcd }) => etcd?.revision ?? 1);
  const size = number(useView(largest("dbSize")) / 1_000);
  const used = number(useView(largest("dbSizeInUse")) / 1_000);
  return (
    <RecoveryRow label={messages.full(size, used)}>
      <Button onClick={() => type(`compaction ${revision}`)}>{messages.compact}</Button>
      <Button onClick={() => type("defrag --cluster")}>{messages.defragment}</Button>
      <Button onClick={() => type("alarm disarm")}>{messages.disarm}</Button>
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
