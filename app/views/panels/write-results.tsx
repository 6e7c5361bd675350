import type { LogView, MemberView, ProcessId, ReadView, WriteView } from "../../../engine/index.ts";
import type { Language } from "../../i18n/language.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { useView } from "../../playback/live/use.ts";
import { termHue } from "../../shared/draw/term-hue.ts";
import "../../shared/ui/css.ts";
import css from "./panels.module.css";

const LISTED = 6;
const READS_LISTED = 4;

interface WritesProps {
  readonly clients: readonly ProcessId[];
  readonly members: readonly ProcessId[];
}

/** Lists each write with its progress through the logs, and each read with its result. */
export default function WriteResults({ clients, members }: WritesProps) {
  const writes = useView((view) => clients.some((id) => (view.clients.get(id)?.writes.length ?? 0) > 0));
  const reads = useView((view) => clients.some((id) => (view.clients.get(id)?.reads.length ?? 0) > 0));
  return (
    <>
      {reads ? <Reads clients={clients} /> : null}
      {writes ? <Writes clients={clients} members={members} /> : null}
    </>
  );
}

function Reads({ clients }: Pick<WritesProps, "clients">) {
  const { text } = useLanguage();
  return (
    <ul className={css["reads"]} aria-label={text("read.list")}>
      {clients.map((id) => (
        <ClientReads key={id} id={id} showsClient={clients.length > 1} />
      ))}
    </ul>
  );
}

function ClientReads({ id, showsClient }: { readonly id: ProcessId; readonly showsClient: boolean }) {
  const language = useLanguage();
  const { text } = language;
  const client = useView((view) => view.clients.get(id) ?? null);
  return client?.reads
    .slice(-READS_LISTED)
    .reverse()
    .map((read) => (
      <li key={read.request}>
        <b>{describeRead(language, read)}</b>
        <small data-outcome={read.outcome}>
          {showsClient ? `${id}, ` : null}
          {read.member === null ? null : `${text("client.at", { member: read.member })}, `}
          {text(read.serializable ? "read.serializable" : "read.linearizable")}, {text(`write.outcome.${read.outcome}`)}
          {read.why === null || read.outcome === "done" ? null : `: ${language.translateText("rule", read.why, {})}`}
        </small>
      </li>
    ));
}

function describeRead({ text }: Language, { outcome, value }: ReadView): string {
  if (outcome !== "done") return text("read.unanswered");
  return value === null ? text("read.empty") : text("read.value", { value });
}

function Writes({ clients, members }: WritesProps) {
  const { text } = useLanguage();
  return (
    <table className={css["writes"]}>
      <caption className="sr-only">{text("write.list")}</caption>
      <thead>
        <tr>
          <th scope="col">{text("write.value")}</th>
          {members.map((id) => (
            <th key={id} scope="col">
              {id}
            </th>
          ))}
        </tr>
      </thead>
      {clients.map((id) => (
        <ClientWrites key={id} id={id} members={members} showsClient={clients.length > 1} />
      ))}
    </table>
  );
}

function ClientWrites({
  id,
  members,
  showsClient,
}: {
  readonly id: ProcessId;
  readonly members: readonly ProcessId[];
  readonly showsClient: boolean;
}) {
  const language = useLanguage();
  const { text } = language;
  const client = useView((view) => view.clients.get(id) ?? null);
  const writes = client?.writes.slice(-LISTED).reverse() ?? [];
  return (
    <tbody>
      {writes.map((write) => (
        <tr key={write.request}>
          <th scope="row">
            <span className={css["written"]}>{showsClient ? `${id} ${write.value}` : write.value}</span>
            <small data-outcome={write.outcome}>
              {text(`write.outcome.${write.outcome}`)}
              {write.why === null || write.outcome === "done"
                ? null
                : `: ${language.translateText("rule", write.why, {})}`}
            </small>
          </th>
          {members.map((member) => (
            <td key={member}>
              <ProgressMark member={member} entry={write.entry} />
            </td>
          ))}
        </tr>
      ))}
    </tbody>
  );
}

function ProgressMark({ member, entry }: { readonly member: ProcessId; readonly entry: WriteView["entry"] }) {
  const { text } = useLanguage();
  const stage = useView((view) => {
    const state = view.members.get(member) ?? null;
    return state === null ? "none" : writeStage(entry, state, view.logs.get(member) ?? null);
  });
  const label = text("write.at", { member, stage: text(`write.stage.${stage}`) });
  return (
    <span
      className={css["mark"]}
      data-term=""
      data-stage={stage}
      style={{ "--term-hue": termHue(entry?.term ?? 0) }}
      title={label}
    >
      <span className="sr-only">{label}</span>
    </span>
  );
}

type WriteStage = "none" | "appended" | "committed" | "applied" | "lost";

/** Derives how far a write has progressed on one member. */
export function writeStage(
  entry: WriteView["entry"],
  member: Pick<MemberView, "commit" | "applied">,
  log: LogView | null,
): WriteStage {
  if (entry === null) return "none";
  const compacted = log !== null && entry.index < log.firstIndex;
  const cell = compacted ? undefined : log?.cells[entry.index - log.firstIndex];
  const hasEntry = compacted ? entry.index <= member.applied : cell?.term === entry.term;
  if (!hasEntry) return cell === undefined ? "none" : "lost";
  if (entry.index <= member.applied) return "applied";
  return entry.index <= member.commit ? "committed" : "appended";
}
