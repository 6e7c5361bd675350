/** The Storage panel: each member's write-ahead log, its durable part, its snapshot and its files. */
import { memo, useEffect, useState } from "react";
import {
  type DiskFileView,
  type DiskView,
  isDown,
  NEWEST,
  type ProcessId,
  share,
} from "../../../../../engine/index.ts";
import { FILLED_BYTES_MAX, fillLine } from "../../../../../engine/api/console.ts";
import { useMessages } from "../../../../i18n/store.ts";
import { useLanguage } from "../../../../i18n/use-text.ts";
import { memberIds } from "../../../../shared/view/facts.ts";
import { usePlayer, useView, useRunState } from "../../../../playback/live/use.ts";
import { Button } from "../../../../shared/ui/button.tsx";
import { throttle } from "../../../../shared/ui/throttle.ts";
import type { Language } from "../../../../i18n/language.ts";
import { ProcessName } from "../../process-name.tsx";
import { LOG_FIGURES, type MemberFigure, STORE_FIGURES } from "./member-figures.ts";
import css from "./etcd.module.css";
import { ETCD_MESSAGES } from "./messages.ts";
import { useConsole } from "./use-console.ts";

const NO_FILES: readonly DiskFileView[] = [];

export default function StoragePanel() {
  const messages = useMessages(ETCD_MESSAGES);
  const ids = useView(memberIds);
  const disks = useDisks();
  const bytesMax = Math.max(1, ...(disks ?? []).flatMap(({ files }) => files.map(({ bytes }) => bytes)));
  return (
    <div className={css["pad"]}>
      <p className={css["quiet"]}>{messages.storageAbout}</p>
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
  const { lang, number } = useLanguage();
  const messages = useMessages(ETCD_MESSAGES);
  const member = useView((view) => view.members.get(id) ?? null);
  const log = useView((view) => view.logs.get(id) ?? null);
  const store = useView(({ etcd }) => etcd?.members.get(id));
  if (member === null) return null;
  const { diskBytes, durable, lastIndex, fsyncs, liveness } = member;
  const unsynced = Math.max(0, lastIndex - durable);
  const metricsLine = (metrics: readonly MemberFigure[]) => {
    const parts = metrics.flatMap((metric) => metric({ member, log, store, number })?.[lang] ?? []);
    return parts.length === 0 ? null : <p className={css["line"]}>{parts.join(" · ")}</p>;
  };
  return (
    <li className={css["card"]} data-state={liveness}>
      <p className={css["headline"]}>
        <b>
          <ProcessName id={id} form="title" />
        </b>
        <span>{messages.storageBytes(number(diskBytes / 1_000, 1))}</span>
      </p>
      {metricsLine(LOG_FIGURES)}
      <p className={css["line"]}>
        {isDown(liveness)
          ? messages.storageDown
          : fsyncs > 0
            ? messages.storageFsync
            : unsynced > 0
              ? messages.storageUnsynced(unsynced)
              : messages.storageSynced}
      </p>
      {metricsLine(STORE_FIGURES)}
      {files.length === 0 ? null : <DiskFiles files={files} bytesMax={bytesMax} />}
    </li>
  );
});

/** Shows the etcd release and its storage quota, with a button that fills a small quota. */
function QuotaLine() {
  const { number } = useLanguage();
  const messages = useMessages(ETCD_MESSAGES);
  const { release = NEWEST, quotaBytes } = useRunState(({ spec }) => spec.config.etcd) ?? {};
  const console = useConsole();
  if (quotaBytes === undefined) return <p className={css["quiet"]}>{messages.storageQuotaDefault(release)}</p>;
  return (
    <p className={css["quiet"]}>
      {messages.storageQuota(release, number(quotaBytes / 1_000))}{" "}
      {console === null || quotaBytes > FILLED_BYTES_MAX ? null : (
        <Button onClick={() => console.run(fillLine(quotaBytes))}>{messages.storageFill}</Button>
      )}
    </p>
  );
}

/** This is often enough to see a segment grow. Each poll makes the engine walk all files. */
const POLL_MS = 500;

/** The files on each member's disk, polled while the run changes. Null until the first result. */
function useDisks(): readonly DiskView[] | null {
  const player = usePlayer();
  const [disks, setDisks] = useState<readonly DiskView[] | null>(null);
  useEffect(() => {
    let isStopped = false;
    let isPolling = false;
    let isStale = false;
    const poll = throttle(POLL_MS, () => {
      isStale = isPolling;
      if (isPolling) return;
      isPolling = true;
      void player.disks().then((latest) => {
        isPolling = false;
        if (isStopped) return;
        setDisks((before) => share(before, latest));
        if (isStale) poll.call();
      });
    });
    const unsubscribe = player.onFrame(() => poll.call());
    return () => {
      isStopped = true;
      unsubscribe();
      poll.cancel();
    };
  }, [player]);
  return disks;
}

interface DiskFilesProps {
  readonly files: readonly DiskFileView[];
  /** The size of the largest file on any disk, so that all bars share one scale. */
  readonly bytesMax: number;
}

/** The files on one disk, with their contents and how much of each an fsync has made durable. */
const DiskFiles = memo(function DiskFiles({ files, bytesMax }: DiskFilesProps) {
  const messages = useMessages(ETCD_MESSAGES);
  return (
    <ol className={css["files"]} aria-label={messages.storageFiles}>
      {files.map((file) => (
        <File key={file.name} file={file} bytesMax={bytesMax} />
      ))}
    </ol>
  );
});

const File = memo(function File({ file, bytesMax }: { readonly file: DiskFileView; readonly bytesMax: number }) {
  const language = useLanguage();
  const messages = useMessages(ETCD_MESSAGES);
  const { number } = language;
  const { name, bytes, durableBytes, badBytes } = file;
  const [first = "", last = ""] = name.split("-");
  const percent = (count: number): string => `${(count / Math.max(1, bytes)) * 100}%`;
  return (
    <li className={css["file"]}>
      <p className={css["headline"]}>
        <code>
          {first}-<wbr />
          {last}
        </code>
        <span>{messages.storageFileBytes(number(bytes))}</span>
      </p>
      <div className={css["extent"]} style={{ width: `max(0.75rem, ${(bytes / bytesMax) * 100}%)` }} aria-hidden>
        <span className={css["durable"]} style={{ width: percent(durableBytes) }} />
        <span className={css["bad"]} style={{ width: percent(badBytes) }} />
      </div>
      <p className={css["line"]}>
        {contents(language, file)} ·{" "}
        <b data-synced={durableBytes >= bytes ? "" : undefined}>{durability(language, file)}</b>
        {badBytes === 0 ? null : <b className={css["danger"]}> {messages.storageFileBad(number(badBytes))}</b>}
      </p>
      {file.kind === "wal" ? <p className={css["line"]}>{messages.storageFileRecords(file.records)}</p> : null}
    </li>
  );
});

function contents({ lang }: Language, file: DiskFileView): string {
  const messages = ETCD_MESSAGES[lang];
  if (file.kind === "snapshot") return messages.storageFileSnapshot(file.index, file.term);
  if (file.firstIndex === 0) return messages.storageFileEmpty;
  return messages.storageFileWal(file.firstIndex, file.lastIndex);
}

function durability({ lang, number }: Language, file: DiskFileView): string {
  const messages = ETCD_MESSAGES[lang];
  const { bytes, durableBytes } = file;
  if (durableBytes >= bytes) return messages.storageFileSynced;
  if (durableBytes === 0) return messages.storageFileUnsynced;
  return file.kind === "snapshot" || file.durableIndex === 0
    ? messages.storageFilePartly(number(durableBytes))
    : messages.storageFilePartlyIndex(number(durableBytes), file.durableIndex);
}
