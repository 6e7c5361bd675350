import type { LabView, ProcessId } from "../../../engine/index.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { useRunState } from "../../playback/live/use.ts";
import { isStepping as isSteppingIn } from "../../playback/store/selectors.ts";
import { Icon } from "../../shared/ui/icon.tsx";
import { nextRequestOf } from "../stage/stack/next-request.ts";
import { clientRows } from "../stage/lock/card-model.ts";
import { FaultButton, MenuButton } from "../lock/client-buttons.tsx";
import { ClientCards } from "../stage/stack/client-cards.tsx";
import { hasStepButton } from "./choices.ts";
import type { LayerProps } from "./use-layers.ts";
import { StepButton } from "./stepping.tsx";

interface Props extends Omit<LayerProps, "etcd"> {
  readonly lab: LabView;
  readonly room: number;
  readonly layout: "wide" | "compact" | "rows";
}

/** The lock clients' cards, with their buttons. */
export function Clients({ view, model, lab, ...cards }: Props) {
  const language = useLanguage();
  const isStepping = useRunState(isSteppingIn);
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
  return <ClientCards {...cards} clients={model.cards} keys={model.keys} at={view.at} buttonsOf={buttonsOf} />;
}
