/** What follows from the present scene: why it came so, and how it would have gone without the last fault. */
import type { RunScene } from "../../../../engine/index.ts";
import { useBoth } from "../../../i18n/use-both.ts";
import { usePlayer } from "../../../playback/live/use.ts";
import { WhyButton } from "../../why-button/why-button.tsx";
import css from "./scenes.module.css";
import { useTell } from "./use-scenes.ts";

/** A deed further back is no longer what the reader thinks of. */
const RECENT = 12;

/** @param scenes up to the present one */
export function Questions({ scenes }: { readonly scenes: readonly RunScene[] }) {
  const of = useBoth();
  const player = usePlayer();
  const tell = useTell();
  const recent = scenes.slice(-RECENT).map((scene) => ({ ...scene, ...tell(scene) }));
  const deed = recent.findLast(({ whatIf }) => whatIf !== undefined);
  const last = recent.at(-1);
  return (
    <div className={css["links"]}>
      {last?.why === undefined ? null : (
        <WhyButton question={{ about: "event", event: last.event, at: last.at }}>{of(last.why)}</WhyButton>
      )}
      {deed?.whatIf === undefined ? null : (
        <button type="button" onClick={() => void player.whatIf(deed.at)}>
          {of(deed.whatIf)}
        </button>
      )}
    </div>
  );
}
