/** The author's labels for the servers, the sentinel, the clients and the resource. */
import { useRef, useState } from "react";
import { labelledParts, labelProblem } from "../../../engine/api/annotate.ts";
import { NAME_LENGTH_MAX, type NameProblem } from "../../../engine/api/topology.ts";
import { nameIn } from "../../../engine/index.ts";
import { defineMessages } from "../../i18n/messages.ts";
import { useLang, useMessages } from "../../i18n/store.ts";
import { useReplayState } from "../../playback/replay/use.ts";
import { TextField } from "../../shared/ui/field.tsx";
import { withTyped } from "./draft.ts";
import { useEditor, useEditorState } from "./editor.ts";
import { withRelabelled } from "./first-draft.ts";
import css from "./names.module.css";
import { useSubject } from "./suggestions.ts";

const MESSAGES = defineMessages({
  en: {
    names: "Names",
    help: `A label stands beside the part’s name, and has up to ${NAME_LENGTH_MAX} characters.`,
    resource: "Resource",
    server: (name: string) => `Server ${name}`,
    sentinel: (name: string) => `Sentinel ${name}`,
    terminal: (name: string) => `Terminal ${name}`,
    client: (name: string) => `Client ${name}`,
    tooLong: (length: number) => `Use at most ${NAME_LENGTH_MAX} characters. This has ${length}.`,
    unprintable: "Remove the control characters.",
    repeated: (other: string) => `${other} has this label. Choose another.`,
    shortName: (other: string) => `This is the short name of another part: ${other}.`,
    memberName: "Another member has this name. Choose another label.",
  },
  zh: {
    names: "名称",
    help: `标签显示在名称旁边，最多 ${NAME_LENGTH_MAX} 个字符。`,
    resource: "共享资源",
    server: (name: string) => `服务器 ${name}`,
    sentinel: (name: string) => `哨兵 ${name}`,
    terminal: (name: string) => `终端 ${name}`,
    client: (name: string) => `客户端 ${name}`,
    tooLong: (length: number) => `最多 ${NAME_LENGTH_MAX} 个字符，现在有 ${length} 个。`,
    unprintable: "请删除控制字符。",
    repeated: (other: string) => `这个标签已用于${other}，请换一个。`,
    shortName: (other: string) => `这是另一个部分的短名称：${other}。`,
    memberName: "这是另一个成员的名称，请换一个标签。",
  },
});

export function Names() {
  const messages = useMessages(MESSAGES);
  const [editor, subject, lang] = [useEditor(), useSubject(), useLang()];
  const { labels = {}, typed } = useEditorState(({ draft }) => draft);
  const replay = useReplayState((state) => state.replay);
  /** The label that the focused field had before this visit. */
  const before = useRef("");
  const parts = labelledParts(replay);
  const { account } = replay;
  const [opensAtFirst] = useState(() => parts.some((part) => typed?.[part] !== undefined));

  const titleOf = (part: string): string => {
    if (part === "file") return messages.resource;
    if (/^s\d$/.test(part)) return messages.sentinel(part);
    if (/^t\d$/.test(part)) return messages.terminal(part);
    return replay.servers.some(({ id }) => id === part)
      ? messages.server(nameIn(account, part, "title"))
      : messages.client(part);
  };
  const textOf = (part: string): string => typed?.[part] ?? labels[part] ?? "";
  const reasonFor = (problem: NameProblem, text: string): string => {
    if ("other" in problem && !parts.includes(problem.other)) return messages.memberName;
    if ("other" in problem)
      return problem.is === "repeated" ? messages.repeated(titleOf(problem.other)) : messages.shortName(problem.other);
    return problem.is === "too-long" ? messages.tooLong(text.length) : messages.unprintable;
  };
  const change = (changed: string, value: string): void => {
    const next: Record<string, string> = { ...labels };
    let refused = typed ?? {};
    // The change may free a label that another field was refused.
    for (const part of new Set([changed, ...parts])) {
      const text = part === changed ? value : textOf(part);
      // The first letters of a refused label were valid while it was typed, and must not be published instead.
      const wanted = part === changed ? [text.trim(), before.current, ""] : [text.trim()];
      const label = wanted.find((one) => labelProblem(part, one, next, parts, account.topology) === null);
      if (label === "") delete next[part];
      else if (label !== undefined) next[part] = label;
      refused = withTyped(refused, part, text === (next[part] ?? "") ? undefined : text);
    }
    editor.edit({ ...withRelabelled(editor.state.draft, next, subject, lang), typed: refused }, `label ${changed}`);
  };

  return (
    <details className={css["names"]} open={opensAtFirst}>
      <summary>
        {messages.names} <span>{parts.flatMap((part) => labels[part] ?? []).join(" · ")}</span>
      </summary>
      <p>{messages.help}</p>
      <div className={css["fields"]}>
        {parts.map((part) => {
          const text = textOf(part);
          const problem = labelProblem(part, text.trim(), labels, parts, account.topology);
          return (
            <TextField
              key={part}
              label={titleOf(part)}
              value={text}
              problem={problem && reasonFor(problem, text.trim())}
              onChange={(value) => change(part, value)}
              onFocus={() => (before.current = labels[part] ?? "")}
              onBlur={() => editor.endEdit()}
            />
          );
        })}
      </div>
    </details>
  );
}
