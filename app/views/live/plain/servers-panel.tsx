/** The servers of a lock that has no picture, each with its role and with the links that are cut or slow. */
import { linked, type ProcessId } from "../../../../engine/index.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import { formatSpan } from "../../../i18n/span.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { useThrottledView } from "../../../playback/live/use-throttled.ts";
import { clusterOf, namer } from "../../../shared/view/facts.ts";
import { memberModel } from "../../stage/cluster/model.ts";
import { STORY_MESSAGES } from "../../stage/words/messages.ts";
import css from "../panels/panels.module.css";

const MESSAGES = defineMessages({
  en: {
    columns: ["Server", "Role", "Links"],
    whole: "all connected",
    cut: (names: string) => `cut off from ${names}`,
    slow: (name: string, latency: string) => `${latency} to ${name}`,
  },
  zh: {
    columns: ["服务器", "角色", "链路"],
    whole: "全部连通",
    cut: (names) => `与 ${names} 断开`,
    slow: (name, latency) => `到 ${name} 需要 ${latency}`,
  },
});

export default function ServersPanel() {
  const language = useLanguage();
  const messages = MESSAGES[language.lang];
  const view = useThrottledView();
  const cluster = clusterOf(view);
  const nameOf = namer(view, "title");
  const linksOf = (id: ProcessId): string => {
    const apart = [...view.memberIds, ...view.clientIds].filter((other) => !linked(view.cuts, id, other));
    const slow = view.slow.links.filter(({ from, to }) => from === id && !apart.includes(to));
    const faults = [
      ...(apart.length > 0 ? [messages.cut(language.list(apart.map(nameOf)))] : []),
      ...slow.map(({ to, takes }) => messages.slow(nameOf(to), formatSpan(language, takes))),
    ];
    return faults.join(" · ") || messages.whole;
  };
  return (
    <table className={css["table"]}>
      <thead>
        <tr>
          {messages.columns.map((name) => (
            <th key={name} scope="col">
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {cluster.members.map((member) => (
          <tr key={member.id}>
            <th scope="row">{nameOf(member.id)}</th>
            <td>{memberModel(member, cluster, STORY_MESSAGES[language.lang]).role}</td>
            <td>{linksOf(member.id)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
