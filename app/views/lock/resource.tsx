/** The file or counter that the lock protects, and its fencing. */
import { checksTokens, type ResourceView } from "../../../engine/index.ts";
import { FENCINGS, fencingOf } from "../../../engine/lock-labs.ts";
import { useMessages } from "../../i18n/store.ts";
import { useText } from "../../i18n/use-text.ts";
import { usePlayer } from "../../playback/live/use.ts";
import { Select } from "../../shared/ui/select.tsx";
import toggle from "../sandbox/toggle.module.css";
import { fileAfter } from "../stage/lock/model.ts";
import { SharedFile } from "../stage/lock/shared-file.tsx";
import { LAB_MESSAGES } from "../panels/lab/messages.ts";
import { STORY_MESSAGES } from "../story/messages.ts";
import { LOCK_MESSAGES } from "./messages.ts";
import css from "./stage.module.css";

/** @param isOwn the clients run a user's program, which decides what is fenced */
export function Resource({ resource, isOwn }: { readonly resource: ResourceView; readonly isOwn: boolean }) {
  const [messages, story, text] = [useMessages(LOCK_MESSAGES), useMessages(STORY_MESSAGES), useText()];
  const { fenceWhat } = useMessages(LAB_MESSAGES);
  const player = usePlayer();
  const { id, fenced, greatest, writes, counter } = resource;
  const fence = (fencing: string) =>
    void player.dispatch({ type: "fence", process: id, on: fencing !== "off", reads: fencing === "reads" });
  return (
    <SharedFile
      {...fileAfter(writes)}
      isFenced={checksTokens(resource, isOwn)}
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
      ) : counter ? (
        <Select
          bare
          label={messages.fencing}
          value={fencingOf(resource)}
          options={FENCINGS.map((value) => ({ value, text: text(`lab.fence.${value}`) }))}
          onChange={fence}
        />
      ) : (
        <button
          type="button"
          role="switch"
          className={toggle["toggle"]}
          aria-checked={fenced}
          aria-label={messages.fencing}
          title={fenceWhat}
          onClick={() => void player.dispatch({ type: "fence", process: id, on: !fenced })}
        >
          <span data-long>{messages.fencing}</span>
          <span data-short>{messages.shortFencing}</span> <b>{fenced ? messages.on : messages.off}</b>
        </button>
      )}
    </SharedFile>
  );
}
