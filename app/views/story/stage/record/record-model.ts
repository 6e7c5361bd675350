/** The record card's texts at one moment of a replay. The page and the exported images both draw this. */
import { clientName, isDown, type Micros, SECOND, type SessionView } from "../../../../../engine/index.ts";
import {
  type Expiry,
  hostsAt,
  type LockRecord,
  playbackTimeAt,
  type RecordCopy,
  type RecordField,
  type RecordFields,
  type Track,
  valueAt,
} from "../../../../../engine/api/replay.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { describeSession, SESSION_MESSAGES } from "../../../session-messages.ts";
import type { ReplayFrame } from "../server-state.ts";
import { RECORD_MESSAGES, type RecordStrings } from "./messages.ts";

export interface RecordCell {
  readonly text: string;
  readonly field?: RecordField;
  /** The value has just changed. */
  readonly isNew?: boolean;
  /** The value that it replaced, if it had one. */
  readonly before?: string | undefined;
  readonly tone?: "good" | "bad" | "quiet" | undefined;
}

export interface RecordRow {
  readonly label: string;
  readonly cells: readonly RecordCell[];
  readonly field?: RecordField;
  /** A session's values stand under its label. An empty place is kept for one, so that nothing moves when it opens. */
  readonly isSession?: true;
}

export interface RecordModel {
  readonly title: string;
  /** Set if each row is one server's copy. Otherwise each row is a field or a session. */
  readonly columns?: readonly { readonly label: string; readonly field: RecordField }[];
  readonly rows: readonly RecordRow[];
}

type Field = keyof RecordFields;
export type RecordMoment = Pick<ReplayFrame, "replay" | "timeScale" | "at">;

/** A change stays marked for this many seconds of playback. */
const CHANGE_SHOWN_SECONDS = 2;
const SESSION_PLACES = [0, 1];
const EMPTY = "–";

export function recordModelAt(moment: RecordMoment, lang: Lang): RecordModel | undefined {
  const { replay, at } = moment;
  const track = replay.closeUp?.record;
  if (track === undefined) return undefined;
  const strings = RECORD_MESSAGES[lang];
  const past = track.filter(([from], i) => i === 0 || from <= at);
  const record = valueAt(track, at);
  const { kind, name, shown, copies, sessions } = record;
  const title = strings.titles[kind](name);
  const labelOf = (field: Field): string => strings.labels[kind][field] ?? field;
  const isOff = ({ server }: RecordCopy): boolean =>
    hostsAt(replay, at).some(({ id, liveness }) => id === server && isDown(liveness));
  const cellsOf = (copy: number): RecordCell[] => shown.map((field) => cellOf(strings, past, copy, field, moment));

  if (copies.length > 1) {
    const absent = kind === "hash" ? strings.noKey : strings.noRow;
    const rows = copies.map((copy, i): RecordRow => {
      const remark = isOff(copy) ? strings.down : isMissing(record, i, at) ? absent : undefined;
      return { label: copy.server ?? "", cells: remark === undefined ? cellsOf(i) : [{ text: remark, tone: "quiet" }] };
    });
    const columns = shown.map((field) => ({ field, label: strings.columns[field] ?? labelOf(field) }));
    return { title: kind === "hash" && shown.includes("token") ? strings.withTokenKey(title) : title, columns, rows };
  }

  const [copy = { server: null, fields: null }] = copies;
  const cells = isOff(copy) ? [] : cellsOf(0);
  const rows = shown.map((field, i) => ({ label: labelOf(field), field, cells: [cells[i] ?? { text: EMPTY }] }));
  const whole = { rows: [...(sessions === undefined ? [] : sessionRows(past, moment, lang)), ...rows] };
  if (copy.server !== null && isOff(copy)) return { ...whole, title: strings.serverDown(title, copy.server) };
  if (isMissing(record, 0, at)) return { ...whole, title: strings.missing(title) };
  const located = copy.server === null ? title : strings.onServer(title, copy.server);
  const hidden = (sessions?.length ?? 0) - SESSION_PLACES.length;
  return { ...whole, title: hidden > 0 ? strings.andMore(located, hidden) : located };
}

/** Redis may delete an expired key later, but no command sees it any more. An expired row stays in its table. */
function fieldsAt({ kind, copies }: LockRecord, copy: number, at: Micros): RecordFields | null {
  const fields = copies[copy]?.fields ?? null;
  if (kind !== "hash" || !fields?.ttl || fields.ttl.endsAt > at) return fields;
  return fields.token === undefined ? null : { token: fields.token };
}

/** A record that names its holder is missing without that field, even if its token remains. */
function isMissing(record: LockRecord, copy: number, at: Micros): boolean {
  return record.shown.includes("holder") && fieldsAt(record, copy, at)?.holder === undefined;
}

const secondsLeft = ({ endsAt, rate }: Expiry, at: Micros): number => Math.round(((endsAt - at) * rate) / SECOND);

function textOf(
  strings: RecordStrings,
  record: LockRecord,
  copy: number,
  field: Field,
  at: Micros,
): string | undefined {
  const value = fieldsAt(record, copy, at)?.[field];
  if (value === null) return strings.none;
  if (typeof value !== "object") return value;
  if ("endsAt" in value) {
    const left = secondsLeft(value, at);
    if (record.kind === "hash") return strings.seconds(left);
    return value.endsAt > at ? strings.inSeconds(left) : strings.past;
  }
  const { identity, client, isEarlier } = value;
  if (client === undefined) return identity;
  if (isEarlier) return strings.earlier(clientName(client));
  return record.kind === "hash" ? strings.thread(clientName(client)) : clientName(client);
}

function cellOf(
  strings: RecordStrings,
  past: Track<LockRecord>,
  copy: number,
  field: Field,
  moment: RecordMoment,
): RecordCell {
  const textIn = (index: number, at: Micros): string | undefined => {
    const record = past.at(index)?.[1];
    return record && textOf(strings, record, copy, field, at);
  };
  const text = textIn(-1, moment.at);
  if (text === undefined) return { text: EMPTY, field };
  const change = recentChange(past, moment, ({ copies }) => copies[copy]?.fields?.[field]);
  if (change === undefined) return { text, field };
  // The timeout before this one may have been another session's.
  if (field === "timeout") return { text, field, isNew: true };
  // Once a countdown has moved on, the old and the new value no longer belong together.
  const before = textIn(change.index, change.at) === text ? textIn(change.index - 1, change.at) : undefined;
  return { text, field, isNew: true, before: before === text ? undefined : before };
}

/** The latest change of a part of the record, if it happened within the last seconds of playback. */
function recentChange(
  past: Track<LockRecord>,
  { timeScale, at }: RecordMoment,
  partOf: (record: LockRecord) => unknown,
) {
  const keys = (index: number): string => JSON.stringify(past[index] && partOf(past[index][1]));
  const since = playbackTimeAt(timeScale, at) - CHANGE_SHOWN_SECONDS;
  for (let index = past.length - 1; index > 0; index -= 1) {
    const from = past[index]?.[0] ?? 0;
    if (playbackTimeAt(timeScale, from) < since) break;
    if (keys(index) !== keys(index - 1)) return { index, at: from };
  }
  return undefined;
}

/** A holder comes before a waiter, and a waiter before the others, if there are more sessions than places. */
const rankOf = ({ takenBy, waits }: SessionView): number => (takenBy.length > 0 ? 0 : waits ? 1 : 2);
const SESSION_FIELDS = ["holder", "waiter", "otherSession"] as const;

/** A place that no open session needs stays with the session that has ended last. */
function sessionsShown(past: Track<LockRecord>): SessionView[] {
  const { sessions = [], copies = [] } = past.at(-1)?.[1] ?? {};
  const shown = sessions.toSorted((a, b) => rankOf(a) - rankOf(b));
  for (const [, record] of past.toReversed()) {
    // Another server numbers its sessions anew.
    if (shown.length >= SESSION_PLACES.length || record.copies[0]?.server !== copies[0]?.server) break;
    shown.push(...(record.sessions ?? []).filter(({ id }) => !shown.some((one) => one.id === id)));
  }
  return shown.slice(0, SESSION_PLACES.length).toSorted((a, b) => a.id - b.id);
}

function sessionRows(past: Track<LockRecord>, moment: RecordMoment, lang: Lang): RecordRow[] {
  const strings = SESSION_MESSAGES[lang];
  const open = past.at(-1)?.[1].sessions ?? [];
  const shown = sessionsShown(past);
  return SESSION_PLACES.map((place): RecordRow => {
    const session = shown[place];
    if (session === undefined) return { label: "", cells: [], isSession: true };
    if (!open.includes(session))
      return { label: RECORD_MESSAGES[lang].ended(strings.session(session.id)), cells: [], isSession: true };
    const { whose, lock } = describeSession(strings, session);
    const takers = new Set(session.takenBy).size;
    const change = recentChange(past, moment, ({ sessions }) => {
      const { takenBy, waits } = sessions?.find(({ id }) => id === session.id) ?? {};
      return [takenBy, waits];
    });
    const tone = takers > 1 ? "bad" : takers === 1 ? "good" : undefined;
    return {
      label: `${strings.session(session.id)} · ${whose}`,
      field: SESSION_FIELDS[rankOf(session)] ?? "otherSession",
      isSession: true,
      cells: [
        { text: lock || RECORD_MESSAGES[lang].noLock, tone, isNew: change !== undefined },
        { text: session.state, tone: "quiet" },
      ],
    };
  });
}
