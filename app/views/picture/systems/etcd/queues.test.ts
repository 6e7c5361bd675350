import { beforeAll, describe, expect, it } from "vitest";
import type { ClaimView, EtcdView, ProcessId } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { languageOf, loadLang } from "../../../../i18n/language.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { byId, etcdMirror, keyView, leaseView, memberView } from "../../../../playback/store/testing.ts";
import { queueCards, queueNews, queuesOf } from "./queues.ts";

/** The claim that a terminal made with this revision, which is also the time at which it asked. */
function claim(terminal: string, revision: number, given: Partial<ClaimView> = {}): ClaimView {
  const lock = given.lock ?? "job";
  return {
    id: `${revision} ${lock}/${terminal}`,
    client: terminal as ProcessId,
    name: terminal,
    lock,
    lease: terminal,
    state: "waits",
    isStuck: false,
    ending: null,
    askedAt: revision,
    heldAt: null,
    goneAt: null,
    finishedAt: null,
    wroteAt: null,
    ...given,
  };
}

function viewWith(claims: readonly ClaimView[], given: Partial<Mirror> = {}): Mirror {
  const present = claims.filter(({ goneAt }) => goneAt === null);
  const keys = present.map(({ lock, lease, askedAt }) => keyView(`${lock}/${lease}`, { revision: askedAt, lease }));
  const etcd: Partial<EtcdView> = {
    revision: 20,
    claims: byId(...claims),
    keys: byId(keyView("job", {}), ...keys),
    leases: byId(...present.map(({ lease, client }) => leaseView(lease, client))),
    terminals: byId(...["t2", "t3", "t4"].map((id) => ({ id }) as never)),
  };
  return etcdMirror(etcd, given);
}

const HOLDS = { state: "holds", heldAt: 11 } as const;
const HOLDER = claim("t2", 9, HOLDS);
const ELECTED = claim("t2", 9, { ...HOLDS, isCampaign: true });
const WAITER = claim("t3", 10);
const LOST = claim("t4", 5, { state: "lost", heldAt: 6, goneAt: 12 });
const RELEASED = { ...LOST, state: "finished" } as const;
const ORPHAN = { ...HOLDER, isOrphan: true } as const;

beforeAll(() => Promise.all([loadLang("en"), loadLang("zh-CN")]));

describe("the headline", () => {
  function newsOf(claims: readonly ClaimView[], lang: Lang): string | null {
    const news = queueNews(viewWith(claims).etcd!, languageOf(lang));
    return news && `${news.at}: ${news.title} ${news.detail}`;
  }

  it.each<[ClaimView[], string | null]>([
    [[], null],
    [[RELEASED], null],
    [[claim("p1", 2, HOLDS)], null],
    [[HOLDER], "11: t2 holds the lock job. Nobody is queued."],
    [[WAITER, HOLDER], "11: t2 holds the lock job. t3 is queued."],
    [[HOLDER, claim("p1", 13), WAITER], "13: t2 holds the lock job. t3 and p1 are queued."],
    [[ELECTED, WAITER], "11: t2 leads the election job. t3 is queued."],
    [[RELEASED, WAITER], "12: t3 is next for the lock job. Nobody is queued."],
    [[LOST, HOLDER], "12: t2 holds the lock job. t4 has lost its key, and has not noticed."],
    [[{ ...LOST, heldAt: null }, HOLDER], "12: t2 holds the lock job. Nobody is queued."],
    [
      [ORPHAN, WAITER],
      "11: t2’s key still blocks the lock job. Its command has ended, but the key stays until its lease expires.",
    ],
    [[HOLDER, claim("t3", 14, { lock: "other" })], "14: t3 is next for the lock other. Nobody is queued."],
    [[HOLDER, claim("t3", 4, { lock: "other" })], "11: t2 holds the lock job. Nobody is queued."],
  ])("names the queue that changed last (%#)", (claims, expected) => expect(newsOf(claims, "en")).toBe(expected));

  it.each<[ClaimView[], string]>([
    [[HOLDER], "t2 持有锁 job。 没有人排队。"],
    [[ELECTED, WAITER], "t2 赢得选举 job。 t3 在排队。"],
    [[LOST, WAITER], "锁 job 下一个轮到 t3。 t4 的键已被删除"],
    [[ORPHAN], "t2 的键仍然占着锁 job。 它的命令已经结束"],
  ])("is translated (%#)", (claims, expected) => expect(newsOf(claims, "zh-CN")).toContain(expected));
});

describe("the cards", () => {
  function cardsOf(view: Mirror, store = view.etcd!) {
    return queueCards(queuesOf(view.etcd!)[0]!, view, store, "en");
  }

  it.each<[ClaimView[], string[]]>([
    [
      [WAITER, HOLDER],
      ["t2’s key: holder", "t3’s key: 2nd, watching job/t2"],
    ],
    [
      [ELECTED, WAITER],
      ["t2’s key: leads", "t3’s key: 2nd, watching job/t2"],
    ],
    [
      [HOLDER, { ...WAITER, isOrphan: true }],
      ["t2’s key: holder", "t3’s key: 2nd"],
    ],
  ])("rank the queue's keys, and no key that is only named like the lock (%#)", (claims, expected) => {
    const texts = cardsOf(viewWith(claims)).map(
      ({ name, rank, watches }) => `${name}: ${rank}${watches === null ? "" : `, watching ${watches}`}`,
    );
    expect(texts).toEqual(expected);
  });

  it("show no holder on a member that still has the former holder's key", () => {
    const behind = { ...viewWith([claim("t4", 5), HOLDER]).etcd!, revision: 19 };
    expect(cardsOf(viewWith([RELEASED, HOLDER]), behind).map(({ rank }) => rank)).toEqual(["1st", "2nd"]);
  });

  it("show the holder on a current member, behind a key that no claim has", () => {
    const current = viewWith([claim("t4", 5), HOLDER]).etcd!;
    expect(cardsOf(viewWith([HOLDER]), current).map(({ rank }) => rank)).toEqual(["1st", "holder"]);
  });

  it("say whether a leader times the leases", () => {
    const views = [viewWith([HOLDER]), viewWith([HOLDER], { members: byId(memberView("n1")) })];
    expect(views.map((view) => cardsOf(view)[0]?.lease?.status)).toEqual(["elsewhere", "uncounted"]);
  });
});
