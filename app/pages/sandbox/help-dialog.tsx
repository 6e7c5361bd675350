import type { ReactNode } from "react";
import { useMessages } from "../../i18n/store.ts";
import { useRunState } from "../../playback/live/use.ts";
import { showsLayers } from "../../playback/store/selectors.ts";
import { Dialog } from "../../shared/ui/dialog.tsx";
import { Check } from "../../shared/ui/field.tsx";
import { CLUSTER_MESSAGES } from "../../views/live/cluster/messages.ts";
import { HELP_MESSAGES } from "./help-messages.ts";
import css from "./help.module.css";

interface Props {
  readonly keys: boolean;
  readonly onKeys: (on: boolean) => void;
  readonly onClose: () => void;
}

/** Explains the gestures and the keyboard shortcuts. The picture has its own legend. */
export default function HelpDialog({ keys, onKeys, onClose }: Props) {
  const messages = useMessages(HELP_MESSAGES);
  const clusterMessages = useMessages(CLUSTER_MESSAGES);
  const hasPicture = useRunState(showsLayers);
  const hasRegister = useRunState(({ view }) => view.register !== null);
  const { shift, alt } = messages;
  const list: readonly (readonly [readonly string[], string])[] = [
    [[messages.spaceBar], messages.keySpace],
    [["←", "→"], messages.keyStep],
    [[`${shift} ←`, `${shift} →`], messages.keyMessage],
    [[`${alt} ←`, `${alt} →`], messages.keyRole],
    ...(hasRegister ? [[["W"], messages.keyWrite] as const] : []),
    [["L"], messages.keyLeader],
    [["R"], messages.keyRevive],
    [["H"], messages.keyHeal],
    [["1", "2"], messages.keyTabs],
    [["?"], messages.keyHelp],
    [[messages.enter], messages.keyMember],
    [["M"], messages.keyMenu],
    [[messages.tab], messages.keyFocus],
  ];
  return (
    <Dialog title={messages.heading} close={clusterMessages.close} wide onClose={onClose}>
      <div className={css["help"]}>
        <Part title={messages.pointer}>
          <ul>
            <li>{messages.pointerClick}</li>
            <li>{messages.pointerMenu}</li>
            {messages[hasPicture ? "inPicture" : "withoutPicture"].map((line) => (
              <li key={line}>{line}</li>
            ))}
          </ul>
        </Part>
        <Part title={messages.keys}>
          <dl className={css["keys"]}>
            {list.map(([names, what]) => (
              <div key={what}>
                <dt>
                  {names.map((name) => (
                    <kbd key={name}>{name}</kbd>
                  ))}
                </dt>
                <dd>{what}</dd>
              </div>
            ))}
          </dl>
          <Check label={messages.keysOn} checked={keys} onChange={onKeys} />
        </Part>
      </div>
      <p>
        <a href="LICENSES.txt" target="_blank">
          {messages.licences}
        </a>
      </p>
    </Dialog>
  );
}

function Part({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <section>
      <h3>{title}</h3>
      {children}
    </section>
  );
}
