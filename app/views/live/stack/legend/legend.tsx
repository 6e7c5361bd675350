/** "How to read this": one line for each mark that this run's picture can have. */
import { Dialog } from "../../../../shared/ui/dialog.tsx";
import { PICTURE_MESSAGES } from "../../../picture/scene/messages.ts";
import { Marks } from "../../../picture/paint/paint.tsx";
import type { Scene } from "../../../picture/scene.ts";
import { sizeStyle, termStyle } from "../../../picture/paint/style.ts";
import { CLUSTER_MESSAGES } from "../../cluster/messages.ts";
import css from "./legend.module.css";
import { SAMPLE, type SampleName, samplesOf } from "./samples.ts";

export interface LegendGroup {
  readonly title: string;
  /** Each with the name of its sample. */
  readonly lines: readonly (readonly [SampleName, text: string])[];
}

interface Props {
  readonly scene: Scene;
  readonly groups: readonly LegendGroup[];
  readonly onClose: () => void;
}

export function Legend({ scene, groups, onClose }: Props) {
  const { lang } = scene.language;
  const samples = samplesOf(scene.ruler);
  return (
    <Dialog wide title={PICTURE_MESSAGES[lang].help} close={CLUSTER_MESSAGES[lang].close} onClose={onClose}>
      {groups.map(({ title, lines }) => (
        <section key={title} className={css["group"]} style={termStyle(1)} data-term="">
          <h3>{title}</h3>
          <ul>
            {lines.map(([line, text]) => (
              <li key={line}>
                <div style={sizeStyle(SAMPLE)} aria-hidden>
                  <Marks of={samples[line] ?? []} />
                </div>
                {text}
              </li>
            ))}
          </ul>
        </section>
      ))}
    </Dialog>
  );
}
