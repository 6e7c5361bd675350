/** The shared file that the lock protects. */
import type { ReactNode } from "react";
import { clientName } from "../../../../engine/index.ts";
import css from "./lock.module.css";
import type { FileModel } from "./model.ts";

interface Props extends FileModel {
  readonly strings: Readonly<
    Record<"file" | "empty" | "lost" | "checksNumbers", string> & Record<"update" | "takesFrom", (of: string) => string>
  >;
  /** Lays out the title (`small`), the contents (`b`) and the note (`span`). */
  readonly className: string | undefined;
  readonly highlighted?: "" | undefined;
  readonly children?: ReactNode;
}

export function SharedFile({ last, lost, isFenced, minToken, strings, className, highlighted, children }: Props) {
  return (
    <div
      className={`${css["file"]} ${className}`}
      role="group"
      aria-label={strings.file}
      data-lost-update={lost && ""}
      data-highlighted={highlighted}
      data-fenced={isFenced ? "" : undefined}
    >
      <small>{strings.file}</small>
      <b>{last ? strings.update(clientName(last.client)) : strings.empty}</b>
      <span>
        {lost ? (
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
