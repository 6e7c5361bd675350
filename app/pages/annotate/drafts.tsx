/** Says whether the draft is saved, and lists all of this browser's drafts. */
import { useEffect, useReducer, useState } from "react";
import { defineMessages } from "../../i18n/messages.ts";
import { useLang, useMessages } from "../../i18n/store.ts";
import type { DraftText, Saved, SavedDrafts } from "../../shared/link/saved-drafts.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Dialog } from "../../shared/ui/dialog.tsx";
import css from "./drafts.module.css";
import { useEditor, useEditorState } from "./editor.ts";

const MESSAGES = defineMessages({
  en: {
    saved: "Draft saved in this browser",
    restored: "This is your latest draft. Undo shows the text that it replaced.",
    notSaved:
      "This browser cannot save the draft. Its storage is full or blocked. Delete old drafts, copy the link or save the file.",
    related: "You have another draft for this run or a similar one.",
    drafts: "Drafts",
    heading: "Drafts in this browser",
    none: "There are no drafts.",
    close: "Close",
    untitled: "Untitled story",
    own: "This story",
    captions: (count: number) => (count === 1 ? "1 caption" : `${count} captions`),
    use: "Use this text",
    remove: "Delete draft",
    confirm: (title: string) => `Delete the draft “${title}”?`,
  },
  zh: {
    saved: "草稿已保存在此浏览器",
    restored: "这是你最新的草稿。撤销可以看到被它替换的文字。",
    notSaved: "此浏览器的存储已满或不可用，无法保存草稿。请删除旧草稿、复制链接或保存文件。",
    related: "这次运行或相近的运行还有你的另一份草稿。",
    drafts: "草稿",
    heading: "此浏览器中的草稿",
    none: "没有草稿。",
    close: "关闭",
    untitled: "未命名场景",
    own: "当前场景",
    captions: (count) => `${count} 条字幕`,
    use: "使用这份文字",
    remove: "删除草稿",
    confirm: (title) => `删除草稿“${title}”？`,
  },
});

export interface DraftsProps {
  readonly drafts: SavedDrafts;
  /** Puts another draft's text in the editor. */
  readonly onUse: (text: DraftText) => void;
}

export function Drafts({ drafts, onUse }: DraftsProps) {
  const [messages, lang, editor] = [useMessages(MESSAGES), useLang(), useEditor()];
  const { isSaved, isRestored } = useEditorState((state) => state);
  const [isOpen, setOpen] = useState(false);
  const [, refresh] = useReducer((count: number) => count + 1, 0);
  useEffect(() => {
    addEventListener("storage", refresh);
    return () => removeEventListener("storage", refresh);
  }, []);
  const all = drafts.list();
  const titleOf = ({ story }: Saved): string => story.title || story.captions?.[0]?.heading || messages.untitled;
  const detailsOf = (saved: Saved): string =>
    [
      drafts.isOwn(saved) && messages.own,
      messages.captions(saved.story.captions?.length ?? 0),
      saved.savedAt && new Date(saved.savedAt).toLocaleString(lang, { dateStyle: "medium", timeStyle: "short" }),
    ]
      .filter(Boolean)
      .join(" · ");
  const remove = (saved: Saved): void => {
    if (!confirm(messages.confirm(titleOf(saved)))) return;
    drafts.remove(saved);
    if (drafts.isOwn(saved)) editor.discard();
    else if (isSaved === false) editor.save();
    refresh();
  };
  const choose = (text: DraftText): void => {
    setOpen(false);
    onUse(text);
  };
  const status = isSaved ? messages[isRestored ? "restored" : "saved"] : null;
  return (
    <div className={css["status"]} data-failed={isSaved === false ? "" : undefined}>
      <p role="status">
        {isSaved === false ? messages.notSaved : status}
        {isSaved === null && all.some((saved) => drafts.related(saved)) ? messages.related : null}
      </p>
      {all.length > 0 || isOpen ? (
        <button type="button" onClick={() => setOpen(true)}>
          {messages.drafts} ({all.length})
        </button>
      ) : null}
      {isOpen ? (
        <Dialog title={messages.heading} close={messages.close} onClose={() => setOpen(false)}>
          {all.length === 0 ? <p>{messages.none}</p> : null}
          <ul className={css["list"]}>
            {all.map((saved) => {
              const text = drafts.related(saved);
              return (
                <li key={saved.key}>
                  <p>
                    <b>{titleOf(saved)}</b> <small>{detailsOf(saved)}</small>
                  </p>
                  {text && <Button onClick={() => choose(text)}>{messages.use}</Button>}
                  <Button onClick={() => remove(saved)}>{messages.remove}</Button>
                </li>
              );
            })}
          </ul>
        </Dialog>
      ) : null}
    </div>
  );
}
