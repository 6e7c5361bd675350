/** Chooses among the user's drafts and the starting points. */
import { useEffect, useReducer } from "react";
import { useLang, useMessages } from "../../../i18n/store.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { Select } from "../../../shared/ui/select.tsx";
import { type Draft, drafts, titleOf } from "./drafts.ts";
import { CODE_MESSAGES } from "./messages.ts";
import { STARTING_IDS, STARTING_POINTS } from "./start.ts";
import { isLinked, type Program, startingPointOf } from "./use-program.ts";

export function DraftMenu({ program }: { readonly program: Program }) {
  const messages = useMessages(CODE_MESSAGES);
  const lang = useLang();
  const [, refresh] = useReducer((count: number) => count + 1, 0);
  useEffect(() => {
    addEventListener("storage", refresh);
    return () => removeEventListener("storage", refresh);
  }, []);

  const { text, draft, show } = program;
  // Another tab may have changed the shown draft, whose stored text is then one more choice.
  const others = drafts.list().filter((one) => one.key !== draft?.key || one.text !== text);
  const chosen = (draft === undefined && startingPointOf(text)) || "";
  const nameOf = (one: Draft): string => {
    const time = new Date(one.savedAt).toLocaleString(lang, { dateStyle: "medium", timeStyle: "medium" });
    return one.savedAt === 0 ? titleOf(one) : `${titleOf(one)} · ${time}`;
  };
  const options = [
    ...(chosen === "" ? [{ value: "", text: isLinked(program) ? messages.linked : messages.edited }] : []),
    ...others.map((one) => ({ value: one.key, text: nameOf(one), group: messages.drafts })),
    ...STARTING_IDS.map((value) => ({ value, text: messages.startingPoints[value], group: messages.examples })),
  ];
  const choose = (id: string): void =>
    show(STARTING_POINTS.get(id) ?? others.find(({ key }) => key === id) ?? draft ?? text);
  const remove = (doomed: Draft): void => {
    if (!confirm(messages.confirmDelete(titleOf(doomed)))) return;
    if (!others.some(({ key }) => key === doomed.key)) drafts.remove(doomed);
    choose(others[0]?.key ?? STARTING_IDS[0]);
  };
  return (
    <>
      <Select label={messages.startFrom} value={chosen} options={options} onChange={choose} />
      <Button disabled={draft === undefined} title={messages.deleteAbout} onClick={() => draft && remove(draft)}>
        {messages.delete}
      </Button>
    </>
  );
}
