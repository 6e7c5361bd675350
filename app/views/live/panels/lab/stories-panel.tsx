/** Lists the lock stories: a few recommended ones, and then all of them by system. */
import type { MouseEvent } from "react";
import { LAB_CASES } from "../../../../../engine/api/lock-labs.ts";
import { useMessages } from "../../../../i18n/store.ts";
import { useLanguage } from "../../../../i18n/use-text.ts";
import { usePlayer, useRunState } from "../../../../playback/live/use.ts";
import { replaceUrl, runUrl } from "../../../../shared/url/location.ts";
import css from "./lab.module.css";
import { LAB_MESSAGES } from "./messages.ts";

/** The normal case, then failures and their fixes. */
const RECOMMENDED = [
  "three-clients-counter",
  "lock-queue",
  "pause-open-write",
  "pause-fenced-write",
  "lost-heartbeat-published",
  "waiter-dies-published",
  "leader-dies",
  "failover-forgets",
];

/** The stories, grouped by system. */
const GROUPS = [...new Set(LAB_CASES.map(({ lab }) => lab.system))].map((system) => ({
  system,
  ids: LAB_CASES.filter(({ lab }) => lab.system === system).map(({ id }) => id),
}));

export default function StoriesPanel() {
  const { find } = useLanguage();
  const messages = useMessages(LAB_MESSAGES);
  return (
    <div className={css["stories"]}>
      <p className={css["quiet"]}>{messages.storiesAbout}</p>
      <Stories ids={RECOMMENDED} />
      <section aria-label={messages.storiesAll}>
        <h3>{messages.storiesAll}</h3>
        {GROUPS.map(({ system, ids }) => (
          <details key={system}>
            <summary>
              {find(`lab.system.${system}`) ?? system} <small>{ids.length}</small>
            </summary>
            <p className={css["quiet"]}>{find(`lab.system.${system}.about`) ?? ""}</p>
            <Stories ids={ids} />
          </details>
        ))}
      </section>
    </div>
  );
}

/** Each story is a link, so that its URL can be copied. A plain click opens it in place. */
function Stories({ ids }: { readonly ids: readonly string[] }) {
  const { find } = useLanguage();
  const player = usePlayer();
  const currentStory = useRunState((state) => state.story);
  const open = (event: MouseEvent, id: string): void => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    void player.openStory(id).then((started) => started && replaceUrl(runUrl({ sandbox: "locks", story: id })));
  };
  return (
    <ul>
      {ids.map((id) => (
        <li key={id}>
          <a href={`?story=${id}`} aria-current={id === currentStory} onClick={(event) => open(event, id)}>
            {find(`labstory.${id}`) ?? id}
          </a>
          <small>{find(`labstory.${id}.about`) ?? ""}</small>
        </li>
      ))}
    </ul>
  );
}
