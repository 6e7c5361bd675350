/** "How to read this": one line for each mark that this run's picture can have. */
import { Dialog } from "../../../../shared/ui/dialog.tsx";
import { runsRaft } from "../../../../shared/view/facts.ts";
import { PICTURE_MESSAGES } from "../../../picture/scene/messages.ts";
import { Marks } from "../../../picture/paint/paint.tsx";
import type { Scene } from "../../../picture/scene.ts";
import { sizeStyle, termStyle } from "../../../picture/paint/style.ts";
import { CLUSTER_MESSAGES } from "../../cluster/messages.ts";
import css from "./legend.module.css";
import { LEGEND_MESSAGES, type LegendLine } from "./messages.ts";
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

/** A lock's servers keep their membership, and only ZooKeeper's leader goes on while it waits for its disk. */
function faultGroup({ view, language }: Scene): LegendGroup {
  const { groups, lines } = LEGEND_MESSAGES[language.lang];
  const when = (applies: boolean, ...own: LegendLine[]): LegendLine[] => (applies ? own : []);
  const hasLog = runsRaft(view);
  const names: LegendLine[] = [
    "fsync",
    ...when(hasLog && view.zookeeper === null, "silent"),
    "slowStrand",
    "cutStrand",
    ...when(hasLog, "turnout", "inMemory"),
    ...when(hasLog && view.register === null, "missing"),
    ...when(hasLog, "snapshot"),
    ...when(view.lab === null, "learner", "removed"),
    ...when(view.lab === null && view.register === null, "unstarted"),
  ];
  return { title: groups.faults, lines: names.map((name) => [name, lines[name]]) };
}

export function Legend({ scene, groups, onClose }: Props) {
  const { lang } = scene.language;
  const samples = samplesOf(scene.ruler);
  return (
    <Dialog wide title={PICTURE_MESSAGES[lang].help} close={CLUSTER_MESSAGES[lang].close} onClose={onClose}>
      {[...groups, faultGroup(scene)].map(({ title, lines }) => (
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
