import { memo } from "react";
import { useShallow } from "zustand/react/shallow";
import { type ConsoleView, terminalName, terminalsOf } from "../../../../engine/index.ts";
import { useLang } from "../../../i18n/store.ts";
import { useView } from "../../../playback/live/use.ts";
import { Transcript } from "../../stage/console/transcript.tsx";
import { faultOf } from "../../stage/store/clients.ts";
import { STORE_MESSAGES } from "../store/messages.ts";
import css from "../panels/etcd/console.module.css";
import { wordedLines } from "../panels/etcd/shell-messages.ts";

export const useTerminals = (): readonly ConsoleView[] =>
  useView(useShallow(({ etcd }) => (etcd === null ? [] : terminalsOf(etcd))));

interface Props {
  /** Names a single terminal's output. */
  readonly label: string;
  readonly isInteractive: boolean;
}

/** The output of these terminals, side by side where there is room. */
export function Screens({ terminals, ...props }: Props & { readonly terminals: readonly ConsoleView[] }) {
  const isNamed = terminals.length > 1;
  return (
    <div className={css["screens"]} data-several={isNamed}>
      {terminals.map((terminal) => (
        <Screen key={terminal.id} {...{ terminal, isNamed }} {...props} />
      ))}
    </div>
  );
}

interface ScreenProps extends Props {
  readonly terminal: ConsoleView;
  readonly isNamed: boolean;
}

const Screen = memo(function Screen({ terminal, isNamed, label, isInteractive }: ScreenProps) {
  const lang = useLang();
  const fault = useView((view) => faultOf(view, terminal.id));
  const name = terminalName(terminal.id);
  const lines = wordedLines(terminal.lines, lang);
  return (
    <div>
      {isNamed && <b aria-hidden>{name}</b>}
      <Transcript
        model={{ lines, isBusy: terminal.busy }}
        label={isNamed ? name : label}
        isInteractive={isInteractive}
      />
      {fault && <strong>{STORE_MESSAGES[lang].fault[fault]}</strong>}
    </div>
  );
});
