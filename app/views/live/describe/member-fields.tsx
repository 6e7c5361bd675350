/** One row for each member, with its name and its site. */
import { type ClipboardEvent, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { MEMBERS_MAX } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { Button } from "../../../shared/ui/button.tsx";
import controls from "../../../shared/ui/controls.module.css";
import { TextField } from "../../../shared/ui/field.tsx";
import { Icon } from "../../../shared/ui/icon.tsx";
import { Select } from "../../../shared/ui/select.tsx";
import css from "./describe.module.css";
import { type Draft, type DraftMember, idsOf, withMemberAdded } from "./draft.ts";
import { type FieldsProps, useSiteTitles } from "./fields.ts";
import { readMemberList } from "./member-list.ts";
import { DESCRIBE_MESSAGES } from "./messages.ts";

interface Props extends FieldsProps {
  /** Takes a member list that was pasted into a name's field. */
  readonly onList: (text: string) => void;
}

export function MemberFields({ draft, problemAt, onChange, onList }: Props) {
  const messages = useMessages(DESCRIBE_MESSAGES);
  const sites = useSiteTitles(draft).map((text, i) => ({ value: String(i), text }));
  const rows = useRef<HTMLDivElement>(null);
  const [wantsMore, setWantsMore] = useState(false);
  const { members } = draft;
  const ids = idsOf(draft);
  const isFull = members.length >= MEMBERS_MAX;
  const change = (row: number, member: DraftMember): void => onChange({ ...draft, members: members.with(row, member) });
  const changeRows = (next: Draft, focused: number): void => {
    flushSync(() => onChange(next));
    setWantsMore(false);
    rows.current?.querySelectorAll("input")[Math.min(focused, next.members.length - 1)]?.focus();
  };
  const paste = (event: ClipboardEvent): void => {
    const text = event.clipboardData.getData("text");
    const list = readMemberList(text);
    if ("is" in list && list.is === "no-members") return;
    event.preventDefault();
    onList(text);
  };
  return (
    <div ref={rows} className={css["stack"]}>
      {members.map((member, i) => (
        <div key={i} className={css["member"]}>
          <TextField
            bare
            label={messages.memberName(i + 1)}
            value={member.name}
            placeholder={ids[i]}
            autoCapitalize="off"
            problem={problemAt(`member-${i}`)}
            onChange={(name) => change(i, { ...member, name })}
            onPaste={paste}
          />
          {sites.length > 1 && (
            <Select
              bare
              label={messages.memberSite(i + 1)}
              value={String(member.site)}
              options={sites}
              onChange={(site) => change(i, { ...member, site: Number(site) })}
            />
          )}
          <Button
            look="quiet"
            square
            aria-label={messages.remove(i + 1)}
            disabled={members.length === 1}
            onClick={() => changeRows({ ...draft, members: members.toSpliced(i, 1) }, i)}
          >
            <Icon name="close" />
          </Button>
        </div>
      ))}
      <div className={css["buttons"]}>
        <Button onClick={() => (isFull ? setWantsMore(true) : changeRows(withMemberAdded(draft), members.length))}>
          {messages.add}
        </Button>
        {isFull && wantsMore && (
          <span className={controls["problem"]} role="alert">
            {messages.full}
          </span>
        )}
      </div>
    </div>
  );
}
