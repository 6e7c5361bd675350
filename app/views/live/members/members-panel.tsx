/** The Members panel: the inside of each member, with a button that crashes or restarts it. */
import { nameOf } from "../../../../engine/index.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { usePlayer, useView } from "../../../playback/live/use.ts";
import { clusterOf, namer } from "../../../shared/view/facts.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { clickOn, faultLabel } from "../../stage/faults.ts";
import { memberModel } from "../../stage/cluster/model.ts";
import { MemberInside } from "../../stage/member/member-inside.tsx";
import { INSIDE_MESSAGES } from "../../stage/member/messages.ts";
import { insideModel } from "../../stage/member/model.ts";
import { useStoryStrings } from "../../stage/words/messages.ts";
import css from "./members.module.css";
import { liveFacts } from "./member-facts.ts";

export default function MembersPanel() {
  const { lang } = useLanguage();
  const strings = useStoryStrings();
  const player = usePlayer();
  const view = useView((current) => current);
  const { etcd } = view;
  if (!etcd) return null;
  const cluster = clusterOf(view);
  return (
    <div className={css["panel"]}>
      <div className={css["members"]}>
        {[...view.members.values()].map((member) => {
          const { name, command } = clickOn(member);
          return (
            <MemberInside key={member.id} model={insideModel(liveFacts(member, view, etcd), lang, namer(view, "full"))}>
              <b>
                {nameOf(view, member.id, "title")} · {memberModel(member, cluster, strings).role}
              </b>
              <Button onClick={() => void player.dispatch(command)}>{faultLabel(name, lang)}</Button>
            </MemberInside>
          );
        })}
      </div>
      <p className={css["footnote"]}>{INSIDE_MESSAGES[lang].footnote}</p>
    </div>
  );
}
