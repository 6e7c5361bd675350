/** The lines of a user's program around the acting client's line. Their height never changes during playback. */
import { memo, type ReactNode, useMemo } from "react";
import { type CodePosition, codePositionAt } from "../../../../engine/api/annotate.ts";
import { lineEn, lineZh } from "../../../i18n/lines.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useReplayFrame, useReplayPlayback } from "../../../playback/replay/use.ts";
import "../../../shared/ui/css.ts";
import { Code } from "../../code/code-pane.tsx";
import { highlightOf } from "../stage/highlight.ts";
import { excerptsOf } from "./excerpt.ts";
import css from "./story-code.module.css";

const MESSAGES = defineMessages({
  en: {
    code: "The client’s code",
    line: lineEn,
    notStarted: (client: string) => `${client} has not started`,
    running: (client: string, line: string) => `${client} is at ${line}`,
    paused: (client: string, line: string) => `${client} is paused at ${line}`,
    crashed: (client: string, line: string) => `${client} crashed at ${line}`,
    failed: (client: string, line: string) => `${client} threw at ${line}`,
    finished: (client: string, line: string) => `${client} ended after ${line}`,
  },
  zh: {
    code: "客户端的代码",
    line: lineZh,
    notStarted: (client) => `${client} 尚未开始`,
    running: (client, line) => `${client} 执行到${line}`,
    paused: (client, line) => `${client} 停顿在${line}`,
    crashed: (client, line) => `${client} 在${line}宕机`,
    failed: (client, line) => `${client} 在${line}抛出异常`,
    finished: (client, line) => `${client} 在${line}之后结束`,
  },
});

interface Props {
  readonly rows?: number;
  /** Says whose code this is, where the page has no other room for that. */
  readonly label?: string | undefined;
}

export function StoryCode(props: Props) {
  const { replay, at, chapter, scene } = useReplayFrame();
  const position = codePositionAt(replay, at, highlightOf(chapter.scenes[scene]));
  return position && <Listing {...props} {...position} />;
}

/** For a slide, which has no height to spare: the code shares the lanes' grid area. */
export function BesideLanes({ label, children }: Pick<Props, "label"> & { readonly children: ReactNode }) {
  return (
    <div className={css["beside"]}>
      {children}
      <StoryCode rows={4} label={label} />
    </div>
  );
}

const Listing = memo(function Listing({ client, line, status, rows = 5, label }: Props & CodePosition) {
  const messages = useMessages(MESSAGES);
  const source = useReplayPlayback().story.spec.config.lab?.source?.text ?? "";
  const excerptAt = useMemo(() => excerptsOf(source, rows), [source, rows]);
  const { place, lines } = excerptAt(line ?? 1);
  return (
    <figure className={css["code"]} aria-label={messages.code}>
      <figcaption>
        <b>{line === null ? messages.notStarted(client) : messages[status](client, messages.line(place))}</b>
        {label && <em>{label}</em>}
      </figcaption>
      <ol style={{ height: `${rows}lh` }}>
        {lines.map(({ number, indent, tokens }) => {
          const isCurrent = line !== null && number === place.line;
          return (
            <li
              key={number}
              title={tokens.map(({ text }) => text).join("")}
              aria-current={isCurrent ? "step" : undefined}
              style={{ "--indent": indent }}
            >
              <b>{isCurrent ? client : null}</b>
              <span>{number}</span>
              <Code tokens={tokens} />
            </li>
          );
        })}
      </ol>
    </figure>
  );
});
