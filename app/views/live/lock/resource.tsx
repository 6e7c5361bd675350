/** The file or counter that the lock protects, and its fencing. */
import { checksTokens, type LabView, type ResourceView } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { fileAfter } from "../../stage/lock/model.ts";
import { SharedFile } from "../../stage/lock/shared-file.tsx";
import { STORY_MESSAGES } from "../../stage/words/messages.ts";
import { FencingControl } from "./fencing-control.tsx";
import { LOCK_MESSAGES } from "../../stage/lock/messages.ts";
import css from "./stage.module.css";

interface Props {
  readonly lab: LabView;
  readonly resource: ResourceView;
  /** The clients run a user's program, which decides what is fenced. */
  readonly isOwn: boolean;
}

export function Resource({ lab, resource, isOwn }: Props) {
  const messages = useMessages(LOCK_MESSAGES);
  const story = useMessages(STORY_MESSAGES);
  const { greatest, writes, counter } = resource;
  return (
    <SharedFile
      {...fileAfter(writes)}
      isFenced={checksTokens(lab)}
      minToken={greatest}
      strings={{
        ...story,
        ...(counter && story.counter),
        file: (counter ? messages.counter : messages).file,
        checksNumbers: "",
      }}
      className={css["resource"]}
    >
      {isOwn ? (
        <p>{writes.length > 0 && greatest === null ? messages.counter.sendsNoToken : null}</p>
      ) : (
        <FencingControl resource={resource} />
      )}
    </SharedFile>
  );
}
