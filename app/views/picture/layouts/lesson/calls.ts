/** The clients' calls as hops, so that they travel like any other token. */
import { clientName, type Micros, type ProcessId, SECOND } from "../../../../../engine/index.ts";
import { isCall, type ProgramReplay } from "../../../../../engine/api/replay.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { viewAt } from "../../../../shared/view/replayed.ts";
import type { Hop } from "../../model/hops.ts";
import type { ReplayedCause } from "../../replayed-scene.ts";
import type { Lesson } from "./lesson.ts";
import { LESSON_WORDS } from "./messages.ts";

type Message = ProgramReplay["wire"][number];

/** A lost call rests where it was lost for this long, so that a still can show it. */
const LOST_STAYS: Micros = 1.4 * SECOND;

/** While Raft is dimmed, the clients' calls travel in the place of its messages. */
export function lessonHops(lesson: Lesson, { options, incident, travels }: ReplayedCause, lang: Lang): readonly Hop[] {
  return options.isRaftFaded && incident === null ? callHops(lesson, travels, lang) : options.hops;
}

/** @param travels false at normal speed, where a call crosses within a frame */
function callHops(lesson: Lesson, travels: boolean, lang: Lang): Hop[] {
  const { replay, at } = lesson;
  const origin = replay.views?.origin ?? 0;
  const messages = replay.programs.flatMap(({ id, wire }) => wire.filter(isCall).map((message) => ({ id, message })));
  const hops = messages.flatMap(({ id, message }, i): Hop | [] => {
    const { duration, requestName, server, lost } = message;
    const age = at - message.at;
    const isLost = lost === true && age >= duration / 2;
    if (age < 0 || (isLost ? age >= LOST_STAYS : age >= duration || !travels)) return [];
    const start = origin + message.at;
    const client = { is: "client", id } as const;
    const member = { is: "member", id: server } as const;
    const text = requestName === null ? answerText(lesson, id, message, lang) : requestText(message, lang);
    const { noLease, lost: lostText } = LESSON_WORDS[lang];
    return {
      // The ids of legs are positive.
      id: -1 - i,
      chain: -1,
      start,
      end: start + duration,
      ...(requestName === null
        ? { kind: "answer", from: member, to: client }
        : { kind: "read", from: client, to: member }),
      ...(lost && { stop: { why: "lost", at: start + duration / 2 } }),
      call: { text: isLost ? lostText(text) : text, isFailure: isLost || text === noLease },
    };
  });
  // A healed link delivers all the renewals that waited for it at once.
  return [...new Map(hops.map((hop) => [JSON.stringify([hop.from, hop.to, hop.call]), hop])).values()];
}

function requestText({ summary }: Message, lang: Lang): string {
  const [verb = "", argument = ""] = summary.split(" ");
  if (verb === "keep-alive") return LESSON_WORDS[lang].renew;
  return verb === "grant" ? LESSON_WORDS[lang].grant(argument) : verb;
}

function answerText({ replay }: Lesson, client: ProcessId, { at, duration, summary }: Message, lang: Lang): string {
  const words = LESSON_WORDS[lang];
  const [verb = "", , ttl = ""] = summary.split(" ");
  if (verb === "keep-alive") return Number(ttl) > 0 ? words.ttl(ttl) : words.noLease;
  if (verb === "reply") return replyText(replay, client, at + duration);
  if (verb !== "OK") return verb === "created" ? words.watching : verb;
  // The trace has only "OK", and the rest of an answer is in the view once it has arrived.
  const { lab, etcd } = viewAt(replay, at + duration);
  const sentAt = (replay.views?.origin ?? 0) + at;
  const request = [...(etcd?.requests.values() ?? [])].findLast(
    (one) => one.client === client && one.sentAt < sentAt && one.method !== "Lease/LeaseKeepAlive",
  );
  const listed = lab?.clients.find(({ id }) => id === client)?.listed;
  if (request?.method === "KV/Range" && listed) return namesOf(listed.first);
  if (request?.txn) return request.otherwise ? "Else" : "Then";
  return request?.method === "Lease/LeaseGrant" ? words.granted : verb;
}

/** ZooKeeper's reply does not name its call. A list of znodes is in the view once it has arrived. */
function replyText(replay: Lesson["replay"], client: ProcessId, arrival: Micros): string {
  const calls = replay.programs.find(({ id }) => id === client)?.wire;
  const asked = calls?.findLast(({ at, requestName }) => at < arrival && requestName !== null);
  const listed = viewAt(replay, arrival).lab?.clients.find(({ id }) => id === client)?.listed;
  return asked?.requestName === "getChildren" && listed ? namesOf(listed.first) : "";
}

export const namesOf = (clients: readonly (ProcessId | null)[]): string =>
  clients.map((id) => (id === null ? "?" : clientName(id))).join(", ");
