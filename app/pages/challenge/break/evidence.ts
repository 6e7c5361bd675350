/** What the run shows about a goal's fact at one moment, whether or not the fact holds. */
import { clientName, type Micros } from "../../../../engine/index.ts";
import {
  activeLeader,
  callsAt,
  commitsAt,
  type Fact,
  holdsAt,
  isStale,
  lackingLeaderAt,
  type Localized,
  lostWriteAt,
  type Replay,
  storeAt,
  twoLeadersAt,
} from "../../../../engine/api/replay.ts";

type Evidence = {
  readonly [Is in Fact["is"]]?: (replay: Replay, at: Micros, fact: Fact & { readonly is: Is }) => Localized;
};

const clientsWith = (is: "believes" | "expired", replay: Replay, at: Micros): string[] =>
  replay.programs.flatMap(({ id }) => (holdsAt({ is, who: id }, replay, at) ? clientName(id) : []));

function leadership(replay: Replay, at: Micros): Localized {
  const { id, term } = activeLeader(replay, at) ?? {};
  return id === undefined
    ? ["no leader has a quorum", "没有领导者拥有多数派"]
    : [`${id} leads term ${term}`, `${id} 是任期 ${term} 的领导者`];
}

function beliefs(replay: Replay, at: Micros): Localized {
  const names = clientsWith("believes", replay, at);
  return names.length === 0
    ? ["no client claims it", "没有客户端自认为持有"]
    : names.length === 1
      ? [`only ${names[0]} claims it`, `只有 ${names[0]} 自认为持有`]
      : [`${names.join(" and ")} claim it`, `${names.join(" 和 ")} 都自认为持有`];
}

const EVIDENCE: Evidence = {
  leaderless: leadership,
  leads: leadership,
  believes: beliefs,
  overlap: beliefs,
  "write-committed"(replay, at, { late }) {
    const writes = commitsAt(replay, at).filter(({ kind }) => kind === "write");
    const write = writes.find(({ term, inTerm }) => late && inTerm > term) ?? writes[0];
    if (write === undefined) return ["no write is committed", "还没有写入被提交"];
    const { by, label, term, inTerm } = write;
    return term === inTerm
      ? [`${by} committed ${label} in term ${term}`, `${by} 在任期 ${term} 提交了 ${label}`]
      : [
          `${by} committed ${label} of term ${term} in term ${inTerm}`,
          `${by} 在任期 ${inTerm} 提交了任期 ${term} 的 ${label}`,
        ];
  },
  "leader-lacks-write"(replay, at) {
    const found = lackingLeaderAt(replay, at);
    if (found === undefined) return leadership(replay, at);
    const [{ id, term }, { label }] = [found.leader, found.write];
    return [`${id} leads term ${term} without ${label}`, `${id} 没有 ${label}，却是任期 ${term} 的领导者`];
  },
  "write-lost"(replay, at) {
    const found = lostWriteAt(replay, at);
    if (found === undefined) return ["no index is committed twice", "没有哪个索引被提交两次"];
    const { write, other } = found;
    return [
      `at index ${write.index}, ${write.by} committed ${write.label} and ${other.by} ${other.label || "a no-op"}`,
      `在索引 ${write.index} 处，${write.by} 提交了 ${write.label}，${other.by} 提交了 ${other.label || "空条目"}`,
    ];
  },
  "two-leaders"(replay, at) {
    const { ids, term } = twoLeadersAt(replay, at) ?? {};
    return ids === undefined
      ? ["no term has had two leaders", "还没有任期出现两个领导者"]
      : [`${ids.join(" and ")} both won term ${term}`, `${ids.join(" 和 ")} 都赢得了任期 ${term}`];
  },
  "stale-read"(replay, at) {
    const reads = callsAt(replay, at).filter(({ does, outcome }) => does === "read" && outcome === "done");
    const read = reads.find((call) => isStale(call, replay)) ?? reads.at(-1);
    if (read === undefined) return ["no read has been answered", "还没有读取得到答复"];
    return read.value === null
      ? ["a read found no value", "读取没有找到值"]
      : [`a read returned “${read.value}”`, `读到了“${read.value}”`];
  },
  key(replay, at, { key }) {
    const last = storeAt(replay, "changes", at).findLast((change) => change.key === key);
    return last?.type === "put"
      ? [`${key} is “${last.value}”`, `${key} 的值是“${last.value}”`]
      : [`there is no key ${key}`, `键 ${key} 不存在`];
  },
  printed(replay, at) {
    const last = storeAt(replay, "lines", at).findLast(({ stream }) => stream.startsWith("std"));
    const text = last?.text.slice(0, 40) ?? "";
    return last
      ? [`etcdctl last printed “${text}”`, `etcdctl 最后打印的是“${text}”`]
      : ["etcdctl has printed nothing", "etcdctl 还没有输出"];
  },
  expired(replay, at) {
    const [name] = clientsWith("expired", replay, at);
    return name ? [`${name}’s lease has expired`, `${name} 的租约已过期`] : ["no lease has expired", "没有租约过期"];
  },
  "lost-update"({ account }, at) {
    const write = account.writes.find((one) => one.at <= at && one.fate === "stale");
    if (write === undefined) return ["no write has undone another", "没有写入抵消别的写入"];
    const [name, { value, expected } = { value: null, expected: null }] = [clientName(write.client), write.count];
    return value === null
      ? [`${name} overwrote the file`, `${name} 覆盖了文件`]
      : [`${name} wrote ${value}, but it should be ${expected}`, `${name} 写入了 ${value}，但应该是 ${expected}`];
  },
};

/** Empty for a fact that has no words. */
export function evidenceOf(fact: Fact, replay: Replay, at: Micros): Localized {
  if (fact.is === "not") return evidenceOf(fact.fact, replay, at);
  if (!("facts" in fact)) {
    const words = EVIDENCE[fact.is] as ((replay: Replay, at: Micros, fact: Fact) => Localized) | undefined;
    return words?.(replay, at, fact) ?? ["", ""];
  }
  const parts = [...new Map(fact.facts.map((part) => evidenceOf(part, replay, at)))].filter(([en]) => en !== "");
  return [parts.map(([en]) => en).join(", "), parts.map(([, zh]) => zh).join("，")];
}
