/** Says which keys and leases have no row, and offers the console for keys that the view does not keep. */
import { type EtcdView, KEYS_SHOWN } from "../../../engine/index.ts";
import { useMessages } from "../../i18n/store.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { Button } from "../../shared/ui/button.tsx";
import { useConsole } from "../panels/etcd/use-console.ts";
import { keyCount } from "../panels/etcd/keyspace.ts";
import { STORE_MESSAGES } from "./messages.ts";
import { KEY_ROWS_MAX, type KeyRows } from "./rows.ts";
import css from "./store.module.css";

const LOOKUP_LIMIT = 20;

interface Props {
  readonly etcd: EtcdView;
  readonly rows: KeyRows;
  readonly query: string;
}

export function OmittedKeys({ etcd, rows: { matches, hiddenLeases }, query }: Props) {
  const messages = useMessages(STORE_MESSAGES);
  const { number } = useLanguage();
  const console = useConsole();
  const total = keyCount(etcd);
  const live = [...etcd.keys.values()].filter(({ changes }) => changes.at(-1)?.type === "put").length;
  const isPartial = etcd.keys.size >= KEYS_SHOWN || total > live;
  const notes =
    query === ""
      ? [
          matches === 0 && total === 0 && messages.empty,
          matches > KEY_ROWS_MAX && messages.someKeys(KEY_ROWS_MAX, number(total)),
        ]
      : [
          matches === 0 && messages.noMatch,
          matches > KEY_ROWS_MAX && messages.someMatches(KEY_ROWS_MAX, matches),
          isPartial && messages.searched(etcd.keys.size),
        ];
  const text = [...notes, hiddenLeases > 0 && messages.moreLeases(hiddenLeases)].filter(Boolean).join(" ");
  if (text === "") return null;
  const quoted = `'${query.replaceAll("'", String.raw`'\''`)}'`;
  return (
    <p className={css["note"]}>
      {text}{" "}
      {query !== "" && isPartial && console !== null ? (
        <Button onClick={() => console.run(`get --prefix --limit=${LOOKUP_LIMIT} -- ${quoted}`)}>
          {messages.lookUp}
        </Button>
      ) : null}
    </p>
  );
}
