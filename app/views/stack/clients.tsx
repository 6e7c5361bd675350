import type { LabView, ProcessId } from "../../../engine/index.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { useRunState } from "../../playback/live/use.ts";
import { isStepping as isSteppingIn } from "../../playback/store/selectors.ts";
import { Icon } from "../../shared/ui/icon.tsx";
import { nextRequestOf } from "../stage/stack/next-request.ts";
import { clientRows } from "../lock/card-model.ts";
import { FaultButton, MenuButton } from "../lock/client-buttons.tsx";
import { ClientCards } from "../stage/stack/client-cards.tsx";
import { hasStepButton } from "./choices.ts";
import { clientModels } from "./client-model.ts";
import type { LayerProps } from "./following.ts";
import { keyCardsOn } from "./live-model.ts";
import { StepButton } from "./stepping.tsx";

interface Props extends LayerProps {
  readonly lab: LabView;
  readonly room: number;
  readonly layout: "wide" | "compact" | "rows";
}

/** The lock clients' cards, with their buttons. */
export function Clients({ view, etcd, lab, ...cards }: Props) {
  const language = useLanguage();
  const isStepping = useRunState(isSteppingIn);
  const source = useRunState(({ spec }) => spec.config.lab?.source?.text);
  const rows = clientRows(lab);
  const buttonsOf = (id: ProcessId) => {
    const row = rows.find(({ client }) => client.id === id);
    if (row === undefined) return null;
    const { client } = row;
    return (
      <>
        {hasStepButton(client, isStepping) ? (
          <StepButton id={id} canMove={nextRequestOf(client, lab, language.lang) !== null} />
        ) : (
          <FaultButton client={client} />
        )}
        <MenuButton row={row} isNamed>
          <Icon name="down" size={12} />
        </MenuButton>
      </>
    );
  };
  return (
    <ClientCards
      {...cards}
      clients={clientModels(view, lab, { language, isStepping, source })}
      keys={keyCardsOn(view, etcd, language.lang)}
      at={view.at}
      buttonsOf={buttonsOf}
    />
  );
}
