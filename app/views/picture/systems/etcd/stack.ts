/** etcd in the whole stack. */
import { type EtcdView, type Leg, present } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { Language } from "../../../../i18n/language.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import type { ClientRow } from "../../../stage/lock/card-model.ts";
import { lapseOf, setbackOf } from "../../../stage/waits/setbacks.ts";
import { waitText } from "../../../stage/waits/stalls.ts";
import { waitOf } from "../../../stage/waits/waits.ts";
import { clientModels, type Trouble } from "../../model/card-models.ts";
import type { KeyModel } from "../../model/key-model.ts";
import { STACK_MESSAGES } from "../../model/messages.ts";
import { PICTURE_MESSAGES } from "../../scene/messages.ts";
import type { Wordings } from "../../marks/text-fit.ts";
import type { StackSystem } from "../../model/stack-model.ts";
import { chainOf } from "./chains.ts";
import { keyCardsOn } from "./keys.ts";
import { etcdLanes } from "./lanes.ts";
import { marksOf } from "./marks.ts";
import { defaultMember, storeOf } from "./member-store.ts";
import { namingOf } from "./naming.ts";
import { ETCD_PROGRAMS } from "./programs.ts";
import { pendingRevocation } from "./revocation.ts";
import { stepModels } from "./step-text.ts";
import { storeContent } from "./store-content.ts";
import { tokenWords } from "./token-words.ts";
import { keysOf } from "./write-chain.ts";

export const etcdStack: StackSystem = (view, language, options = {}) => {
  const { lab, memberIds } = view;
  const { lang } = language;
  const etcd = present(view.etcd, "a run on etcd");
  const { member, followed = null, isStepping = false, showsEveryWrite = isStepping } = options;
  const store = storeOf(view, memberIds.find((id) => id === member) ?? defaultMember(view));
  const { nameOf } = namingOf(view, lang);
  const marks = marksOf(etcd, followed);
  const chain = chainOf(view, showsEveryWrite);
  const keys = keyCardsOn(view, lab === null ? withKeys(store.etcd, marks.key) : store.etcd, lang);
  const troubleOf = (row: ClientRow): Trouble => troubleIn(view, row, language);
  return {
    cards: lab === null ? [] : clientModels(view, lab, { ...options, language, programs: ETCD_PROGRAMS, troubleOf }),
    lanes: etcdLanes(view, etcd, language, followed !== null),
    store: {
      member: store.member,
      title: PICTURE_MESSAGES[lang].storeOf(store.member ? nameOf(store.member) : ""),
      status: statusOf(store.etcd.revision, etcd.revision, lang),
      isBehind: store.etcd.revision < etcd.revision,
      content: (ofLock, shown) => storeContent(view, ofLock, { keys, store }, shown, language),
      changedBy: (legs) => changedKey(view, etcd, legs),
    },
    keys,
    followed,
    marks,
    chain,
    steps: chain === null ? [] : stepModels(chain, view, language),
    nameOf,
    tokenOf: (hop, legs) => tokenWords(view, lang, hop, legs),
    renewedAt: (client) =>
      Math.max(
        0,
        ...Array.from(etcd.leases.values(), ({ grantedTo, by, renewedAt }) =>
          grantedTo === client && by === "keep-alive" ? renewedAt : 0,
        ),
      ),
  };
};

function withKeys(store: EtcdView, ids: ReadonlySet<string>): EtcdView {
  return { ...store, keys: new Map([...store.keys].filter(([id]) => ids.has(id))) };
}

function statusOf(revision: number, newest: number, lang: Lang): Wordings {
  const wordings = [STACK_MESSAGES[lang].revision(revision), PICTURE_MESSAGES[lang].shortRevision(revision)];
  const behind = STACK_MESSAGES[lang].behind(newest - revision);
  return revision < newest ? [...wordings.map((one) => `${one} · ${behind}`), behind] : wordings;
}

function changedKey(view: Mirror, etcd: EtcdView, legs: readonly Leg[]): Pick<KeyModel, "id" | "order"> {
  const entry = etcd.entries.get(legs[0]?.entry ?? "");
  const [id = ""] = keysOf(view, legs, entry);
  const put = etcd.keys.get(id)?.changes.findLast(({ type }) => type === "put");
  return { id, order: entry?.action === "put" ? Infinity : (put?.createRevision ?? Infinity) };
}

function troubleIn(view: Mirror, { client, holds }: ClientRow, language: Language): Trouble {
  const { lang } = language;
  const wait = waitOf(view, client.id);
  const { where = "", stall, cause } = wait === null ? {} : waitText(view, wait, language);
  const causes = cause === undefined ? [] : [cause];
  const revocation = holds ? pendingRevocation(view) : undefined;
  if (client.believes)
    return { where, sentence: revocation && STACK_MESSAGES[lang].onlyUntil(revocation.index), short: causes };
  const reason = setbackOf(view, client, lang) ?? lapseOf(view, client, lang);
  return { where, sentence: stall ?? reason?.sentence, short: [...(reason?.short ?? []), ...causes] };
}
