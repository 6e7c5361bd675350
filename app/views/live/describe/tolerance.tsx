/** The majority of a draft, and the sites that it can lose. */
import { majority } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import controls from "../../../shared/ui/controls.module.css";
import { isTooFar, siteLosses } from "./check.ts";
import css from "./describe.module.css";
import type { Draft } from "./draft.ts";
import { useSiteTitles } from "./fields.ts";
import { DESCRIBE_MESSAGES } from "./messages.ts";

export function Tolerance({ draft }: { readonly draft: Draft }) {
  const messages = useMessages(DESCRIBE_MESSAGES);
  const members = draft.members.length;
  const needed = majority(members);
  const titles = useSiteTitles(draft);
  const losses = siteLosses(draft);
  return (
    <div className={css["tolerance"]}>
      <p role="status">{messages.majority(needed, members)}</p>
      {losses.length > 0 && (
        <ul>
          {losses.map(({ site, left }) => (
            <li key={site} className={left < needed ? css["fatal"] : undefined}>
              {(left < needed ? messages.cannotLose : messages.canLose)(titles[site] ?? "", left)}
            </li>
          ))}
        </ul>
      )}
      {isTooFar(draft) && <p className={controls["problem"]}>{messages.tooFar}</p>}
    </div>
  );
}
