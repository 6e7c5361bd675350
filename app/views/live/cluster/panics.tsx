import type { MemberView } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { useView } from "../../../playback/live/use.ts";
import { useMemberNamer } from "../process-name.tsx";
import css from "./stage.module.css";
import { RecoveryActions } from "./recovery/recovery-actions.tsx";
import { TOOL_MESSAGES } from "./tool-messages.ts";

const panickedIds = (view: Mirror): string =>
  view.memberIds.filter((id) => view.members.get(id)?.liveness === "panicked").join(" ");

/** Members' panics and the recovery actions. */
export default function Problems({ onTab }: { readonly onTab: (tab: string) => void }) {
  return (
    <div>
      <Panics />
      <RecoveryActions onTab={onTab} />
    </div>
  );
}

/** The errors of members whose code threw or hung, with their stacks. */
function Panics() {
  const ids = useView(panickedIds);
  const known = useView((view) => view.memberIds).filter((id) => ids.split(" ").includes(id));
  return known.length === 0 ? null : (
    <div className={css["panics"]} role="alert">
      {known.map((id) => (
        <Panic key={id} id={id} />
      ))}
    </div>
  );
}

function Panic({ id }: { readonly id: MemberView["id"] }) {
  const messages = useMessages(TOOL_MESSAGES);
  const panic = useView((view) => view.members.get(id)?.panic ?? null);
  const name = useMemberNamer("title");
  if (panic === null) return null;
  return (
    <details>
      <summary>
        <b>{messages.panic(name(id))}</b> {panic.message}
      </summary>
      <pre aria-label={messages.panicStack}>{panic.stack}</pre>
    </details>
  );
}
