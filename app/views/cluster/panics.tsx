import type { MemberView } from "../../../engine/index.ts";
import { useText } from "../../i18n/use-text.ts";
import type { Mirror } from "../../playback/store/mirror.ts";
import { useView } from "../../playback/live/use.ts";
import css from "./stage.module.css";
import { RecoveryActions } from "./recovery/recovery-actions.tsx";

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
  const text = useText();
  const panic = useView((view) => view.members.get(id)?.panic ?? null);
  if (panic === null) return null;
  return (
    <details>
      <summary>
        <b>{text("member.panic", { id })}</b> {panic.message}
      </summary>
      <pre aria-label={text("member.panic.stack")}>{panic.stack}</pre>
    </details>
  );
}
