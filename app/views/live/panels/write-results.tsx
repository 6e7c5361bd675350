import {
  clientName,
  type ClientView,
  type LogView,
  type MemberView,
  type ProcessId,
  type RegisterCall,
} from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { useView } from "../../../playback/live/use.ts";
import { termHue } from "../../../shared/draw/term-hue.ts";
import "../../../shared/ui/css.ts";
import { PANEL_MESSAGES } from "./messages.ts";
import css from "./panels.module.css";

const LISTED = 6;
const READS_LISTED = 4;

const callsOf = (client: ClientView | undefined, does: RegisterCall["does"]): RegisterCall[] =>
  client?.requests.filter((call) => call.does === does) ?? [];

interface WritesProps {
  readonly clients: readonly ProcessId[];
  readonly members: readonly ProcessId[];
}

/** Lists each write with its progress through the logs, and each read with its result. */
export default function WriteResults({ clients, members }: WritesProps) {
  const writes = useView((view) => clients.some((id) => callsOf(view.clients.get(id), "write").length > 0));
  const reads = useView((view) => clients.some((id) => callsOf(view.clients.get(id), "read").length > 0));
  return (
    <>
      {reads ? <Reads clients={clients} /> : null}
      {writes ? <Writes clients={clients} members={members} /> : null}
    </>
  );
}

function Reads({ clients }: Pick<WritesProps, "clients">) {
  const messages = useMessages(PANEL_MESSAGES);
  return (
    <ul className={css["reads"]} aria-label={messages.readList}>
      {clients.map((id) => (
        <ClientReads key={id} id={id} showsClient={clients.length > 1} />
      ))}
    </ul>
  );
}

function ClientReads({ id, showsClient }: { readonly id: ProcessId; readonly showsClient: boolean }) {
  const language = useLanguage();
  const messages = useMessages(PANEL_MESSAGES);
  const client = useView((view) => view.clients.get(id));
  return callsOf(client, "read")
    .slice(-READS_LISTED)
    .reverse()
    .map((read) => (
      <li key={read.request}>
        <b>{describeRead(language, read)}</b>
        <small data-outcome={read.outcome}>
          {showsClient ? `${clientName(id)}, ` : null}
          {read.member === null ? null : `${messages.clientAt(read.member)}, `}
          {read.serializable ? messages.readSerializable : messages.readLinearizable},{" "}
          {language.text(`write.outcome.${read.outcome}`)}
          {read.why === null || read.outcome === "done" ? null : `: ${language.translateText("rule", read.why, {})}`}
        </small>
      </li>
    ));
}

function describeRead({ lang }: Language, { outcome, value }: RegisterCall): string {
  const messages = PANEL_MESSAGES[lang];
  if (outcome !== "done") return messages.readUnanswered;
  return value === null ? messages.readEmpty : messages.readValue(value);
}

function Writes({ clients, members }: WritesProps) {
  const messages = useMessages(PANEL_MESSAGES);
  return (
    <table className={css["writes"]}>
      <caption className="sr-only">{messages.writeList}</caption>
      <thead>
        <tr>
          <th scope="col">{messages.writeValue}</th>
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
  const client = useView((view) => view.clients.get(id));
  const writes = callsOf(client, "write").slice(-LISTED).reverse();
  return (
    <tbody>
      {writes.map((write) => (
        <tr key={write.request}>
          <th scope="row">
            <span className={css["written"]}>{showsClient ? `${clientName(id)} ${write.value}` : write.value}</span>
            <small data-outcome={write.outcome}>
              {language.text(`write.outcome.${write.outcome}`)}
              {write.why === null || write.outcome === "done"
                ? null
                : `: ${language.translateText("rule", write.why, {})}`}
            </small>
          </th>
          {members.map((member) => (
            <td key={member}>
              <ProgressMark member={member} write={write} />
            </td>
          ))}
        </tr>
      ))}
    </tbody>
  );
}

function ProgressMark({ member, write }: { readonly member: ProcessId; readonly write: RegisterCall }) {
  const messages = useMessages(PANEL_MESSAGES);
  const stage = useView((view) => {
    const state = view.members.get(member) ?? null;
    return state === null ? "none" : writeStage(write, state, view.logs.get(member) ?? null);
  });
  const label = messages.writeAt(member, messages.writeStage[stage]);
  return (
    <span
      className={css["mark"]}
      data-term=""
      data-stage={stage}
      style={{ "--term-hue": termHue(write.entry?.term ?? 0) }}
      title={label}
    >
      <span className="sr-only">{label}</span>
    </span>
  );
}

type WriteStage = "none" | "appended" | "committed" | "applied" | "lost";

/** Derives how far a write has progressed on one member. */
export function writeStage(
  { entry, fate }: Pick<RegisterCall, "entry" | "fate">,
  member: Pick<MemberView, "commit" | "applied">,
  log: LogView | null,
): WriteStage {
  if (entry === null) return "none";
  const compacted = log !== null && entry.index < log.firstIndex;
  const cell = compacted ? undefined : log?.cells[entry.index - log.firstIndex];
  // A snapshot does not say which entries it covers, so there the write's fate decides.
  const hasEntry = compacted ? fate === "committed" : cell?.term === entry.term;
  if (!hasEntry) return compacted || cell !== undefined ? "lost" : "none";
  if (entry.index <= member.applied) return "applied";
  return entry.index <= member.commit ? "committed" : "appended";
}
