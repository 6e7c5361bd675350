/** The shared file or counter that the lock protects. */
import type { ReactNode } from "react";
import { clientName } from "../../../../engine/index.ts";
import css from "./lock.module.css";
import type { FileModel } from "./model.ts";

interface Props extends FileModel {
  readonly strings: Readonly<
    Record<"file" | "empty" | "lost" | "checksNumbers", string> &
      Record<"update" | "takesFrom" | "shouldBe", (of: string) => string>
  >;
  /** Lays out the title (`small`), the contents (`b`) and the note (`span`). */
  readonly className: string | undefined;
  readonly highlighted?: "" | undefined;
  readonly children?: ReactNode;
}

export function SharedFile({ last, lost, isFenced, minToken, strings, className, highlighted, children }: Props) {
  const isWrong = last?.count?.value !== last?.count?.expected;
  return (
    <div
      className={`${css["file"]} ${className}`}
      role="group"
      aria-label={strings.file}
      data-lost-update={lost || isWrong ? "" : undefined}
      data-highlighted={highlighted}
      data-fenced={isFenced ? "" : undefined}
    >
      <small>{strings.file}</small>
      <b>{last?.count?.value ?? (last ? strings.update(clientName(last.client)) : strings.empty)}</b>
      <span>
        {isWrong ? (
          strings.shouldBe(String(last?.count?.expected))
        ) : lost ? (
          <>
            <s>{strings.update(clientName(lost.client))}</s> {strings.lost}
          </>
        ) : (
          isFenced && (minToken === null ? strings.checksNumbers : strings.takesFrom(minToken))
        )}
      </span>
      {children}
    </div>
  );
}
