import type { ResourceView } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { FENCINGS, fencingOf } from "../../../../engine/api/lock-labs.ts";
import { useText } from "../../../i18n/use-text.ts";
import { usePlayer } from "../../../playback/live/use.ts";
import { Select } from "../../../shared/ui/select.tsx";
import toggle from "../sandbox/toggle.module.css";
import { LAB_MESSAGES } from "../panels/lab/messages.ts";
import { chooseFencing, toggleFencing } from "./fence-commands.ts";
import { LOCK_MESSAGES } from "../../stage/lock/messages.ts";

/** Chooses the requests whose fencing tokens the resource checks. */
export function FencingControl({ resource }: { readonly resource: ResourceView }) {
  const messages = useMessages(LOCK_MESSAGES);
  const text = useText();
  const { fenceWhat } = useMessages(LAB_MESSAGES);
  const player = usePlayer();
  const { fenced, counter } = resource;
  return counter ? (
    <Select
      bare
      label={messages.fencing}
      value={fencingOf(resource)}
      options={FENCINGS.map((value) => ({ value, text: text(`lab.fence.${value}`) }))}
      onChange={(fencing) => void player.dispatch(chooseFencing(resource, fencing))}
    />
  ) : (
    <button
      type="button"
      role="switch"
      className={toggle["toggle"]}
      aria-checked={fenced}
      aria-label={messages.fencing}
      title={fenceWhat}
      onClick={() => void player.dispatch(toggleFencing(resource))}
    >
      <span data-long>{messages.fencing}</span>
      <span data-short>{messages.shortFencing}</span> <b>{fenced ? messages.on : messages.off}</b>
    </button>
  );
}
