import { useState } from "react";
import { isDown } from "../../../engine/index.ts";
import { useMessages } from "../../i18n/store.ts";
import { leaderId, livenessOf } from "../../playback/store/selectors.ts";
import { Select } from "../../shared/ui/select.tsx";
import Unstarted from "../cluster/recovery/unstarted.tsx";
import { Card } from "../sandbox/parts.tsx";
import { Store } from "../store/store-card.tsx";
import type { LayerProps } from "./following.ts";
import { LockKeys } from "./lock-keys.tsx";
import { defaultMember, storeOn } from "./member-store.ts";
import { STACK_MESSAGES } from "./messages.ts";
import css from "./stack.module.css";

/** The store of one member: by default the leader's, whichever member that is. */
export function StoreLayer({ view, etcd: newest, following }: LayerProps) {
  const messages = useMessages(STACK_MESSAGES);
  const [choice, setChoice] = useState("");
  const { lab, memberIds } = view;
  const chosen = memberIds.find((id) => id === choice);
  const usual = defaultMember(view);
  const { member, etcd, isIncomplete } = storeOn(view, newest, chosen ?? usual);
  const behind = newest.revision - etcd.revision;
  const status = [
    messages.revision(etcd.revision),
    behind > 0 && messages.behind(behind),
    member !== undefined && isDown(livenessOf(member)(view)) && messages.down,
  ];
  const options = [
    { value: "", text: (usual === leaderId(view) ? messages.onLeader : messages.onNewest)(usual ?? "") },
    ...memberIds.map((value) => ({ value, text: messages.on(value) })),
  ];
  const actions = (
    <>
      <span className={behind > 0 ? css["warning"] : undefined}>{status.filter(Boolean).join(" · ")}</span>
      <Select bare label={messages.member} value={chosen ?? ""} options={options} onChange={setChoice} />
    </>
  );
  const about = lab !== null && !lab.isHolderUnknown && messages.queueAbout(lab.lock);
  return (
    <Card
      title={messages.store}
      panel="keys"
      subtitle={
        about && (
          <span className={css["about"]} title={about}>
            {about}
          </span>
        )
      }
      actions={actions}
    >
      <Unstarted />
      {isIncomplete && <p className={css["note"]}>{messages.incomplete}</p>}
      {lab === null ? <Store {...{ view, etcd, following }} /> : <LockKeys {...{ view, lab, etcd, following }} />}
    </Card>
  );
}
