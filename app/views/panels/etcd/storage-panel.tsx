/** The Storage panel: each member's write-ahead log, its durable part, its snapshot and its files. */
import { memo } from "react";
import { type DiskFileView, isDown, type ProcessId } from "../../../../engine/index.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { logOf, memberIds, memberOf } from "../../../playback/store/selectors.ts";
import { useView } from "../../../playback/store/use.ts";
import { DiskFiles } from "./disk-files.tsx";
import { LOG_FIGURES, type MemberFigure, STORE_FIGURES } from "./member-figures.ts";
import { QuotaLine } from "./quota-line.tsx";
import { useDisks } from "./use-disks.ts";
import css from "./etcd.module.css";

const NO_FILES: readonly DiskFileView[] = [];

export default function StoragePanel() {
  const { text } = useLanguage();
  const ids = useView(memberIds);
  const disks = useDisks();
  const bytesMax = Math.max(1, ...(disks ?? []).flatMap(({ files }) => files.map(({ bytes }) => bytes)));
  return (
    <div className={css["pad"]}>
      <p className={css["quiet"]}>{text("storage.about")}</p>
      <QuotaLine />
      <ol className={css["cards"]}>
        {ids.map((id) => (
          <MemberDisk
            key={id}
            id={id}
            files={disks?.find(({ member }) => member === id)?.files ?? NO_FILES}
            bytesMax={bytesMax}
          />
        ))}
      </ol>
    </div>
  );
}

interface DiskProps {
  readonly id: ProcessId;
  readonly files: readonly DiskFileView[];
  readonly bytesMax: number;
}

const MemberDisk = memo(function MemberDisk({ id, files, bytesMax }: DiskProps) {
  const { lang, text, number } = useLanguage();
  const member = useView(memberOf(id));
  const log = useView(logOf(id));
  const store = useView(({ etcd }) => etcd?.members.get(id));
  if (member === null) return null;
  const { diskBytes, durable, lastIndex, fsyncs, liveness } = member;
  const unsynced = Math.max(0, lastIndex - durable);
  const line = (figures: readonly MemberFigure[]) => {
    const said = figures.flatMap((figure) => figure({ member, log, store, number })?.[lang] ?? []);
    return said.length === 0 ? null : <p className={css["line"]}>{said.join(" · ")}</p>;
  };
  return (
    <li className={css["card"]} data-state={liveness}>
      <p className={css["headline"]}>
        <b>{id}</b>
        <span>{text("storage.bytes", { kilobytes: number(diskBytes / 1_000, 1) })}</span>
      </p>
      {line(LOG_FIGURES)}
      <p className={css["line"]}>
        {isDown(liveness)
          ? text("storage.down")
          : fsyncs > 0
            ? text("storage.fsync")
            : unsynced > 0
              ? text("storage.unsynced", { count: unsynced })
              : text("storage.synced")}
      </p>
      {line(STORE_FIGURES)}
      {files.length === 0 ? null : <DiskFiles files={files} bytesMax={bytesMax} />}
    </li>
  );
});
