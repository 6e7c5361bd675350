/** The members of the form: the field for a pasted list, what became of that list, and the rows. */
import { useId, useRef, useState } from "react";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { Button } from "../../../shared/ui/button.tsx";
import controls from "../../../shared/ui/controls.module.css";
import css from "./describe.module.css";
import { withMembers } from "./draft.ts";
import type { FieldsProps } from "./fields.ts";
import { MemberFields } from "./member-fields.tsx";
import { type ListProblem, type MemberList, readMemberList } from "./member-list.ts";
import { DESCRIBE_MESSAGES } from "./messages.ts";
import { withList, type Work } from "./work.ts";

interface Props extends FieldsProps {
  readonly work: Work;
  readonly onWork: (work: Work) => void;
}

export function Members({ work, onWork, ...fields }: Props) {
  const messages = useMessages(DESCRIBE_MESSAGES);
  const [id, note] = [useId(), useId()];
  const field = useRef<HTMLTextAreaElement>(null);
  // Only a refused list stays in the field, so that it can be corrected.
  const [refused, setRefused] = useState<{ readonly text: string; readonly problem: ListProblem } | null>(null);
  const { draft, pasted } = work;
  const read = (text: string): void => {
    const list = readMemberList(text);
    setRefused("is" in list && text.trim() !== "" ? { text, problem: list } : null);
    if (!("is" in list)) onWork(withList(work, list));
  };
  const undo = (): void => {
    if (pasted) onWork({ draft: withMembers(draft, pasted.replaced) });
    field.current?.focus();
  };
  return (
    <fieldset className={css["group"]}>
      <legend>{messages.members}</legend>
      <div className={controls["field"]}>
        <label htmlFor={id} className={controls["label"]}>
          {messages.paste}
        </label>
        <textarea
          ref={field}
          id={id}
          className={controls["input"]}
          rows={refused ? 5 : 1}
          wrap="off"
          value={refused?.text ?? ""}
          placeholder="8e9e05c5, started, etcd-1, …"
          spellCheck={false}
          autoCapitalize="off"
          aria-invalid={refused !== null}
          aria-describedby={note}
          onChange={({ target }) => read(target.value)}
        />
        <div id={note} role="status" className={refused ? controls["problem"] : css["note"]}>
          {refused && messages.listProblem(refused.problem)}
          {!refused && pasted && <ListNotes list={pasted.list} hasSites={draft.siteCount > 1} />}
        </div>
      </div>
      {pasted !== undefined && pasted.replaced.length > 0 && (
        <div>
          <Button onClick={undo}>{messages.undo}</Button>
        </div>
      )}
      <MemberFields {...fields} onList={read} />
    </fieldset>
  );
}

function ListNotes({
  list: { voters, learners },
  hasSites,
}: {
  readonly list: MemberList;
  readonly hasSites: boolean;
}) {
  const messages = useMessages(DESCRIBE_MESSAGES);
  const { list } = useLanguage();
  const unstarted = voters.filter((name) => name === "").length;
  const names = list(learners.map((name) => (name === "" ? messages.notStarted : name)));
  return (
    <>
      <p>{messages.read(voters.length)}</p>
      {unstarted > 0 && <p>{messages.unstarted(unstarted)}</p>}
      {learners.length > 0 && <p>{messages.learners(learners.length, names)}</p>}
      {hasSites && <p>{messages.checkSites}</p>}
    </>
  );
}
