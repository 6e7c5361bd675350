/** "How to read this": one line for each mark that this run's picture can have. */
import type { RunConfig } from "../../../../../../engine/index.ts";
import { useRunState } from "../../../../../playback/live/use.ts";
import { Dialog } from "../../../../../shared/ui/dialog.tsx";
import { PICTURE_MESSAGES } from "../../../../stage/stack/picture/messages.ts";
import { Marks } from "../../../../stage/stack/picture/paint.tsx";
import { protectedResource } from "../../../../stage/stack/picture/resource.ts";
import type { Scene } from "../../../../stage/stack/picture/scene.ts";
import { sizeStyle, termStyle } from "../../../../stage/stack/picture/style.ts";
import { CLUSTER_MESSAGES } from "../../../cluster/messages.ts";
import css from "./legend.module.css";
import { LEGEND_MESSAGES, type LegendGroup, type LegendLine } from "./messages.ts";
import { SAMPLE, samplesOf } from "./samples.ts";

const when = (applies: boolean, ...lines: LegendLine[]): LegendLine[] => (applies ? lines : []);

/** A user's program chooses its own watches, writes and tokens, so the legend says nothing about those. */
function linesOf({ view, store }: Scene, { lab, etcd }: RunConfig): readonly (readonly [LegendGroup, LegendLine[]])[] {
  const isLock = store.form !== "plain";
  const isBuiltIn = isLock && lab?.source === undefined;
  const clients: LegendLine[] = [
    ...when(isBuiltIn && protectedResource(view)?.counter !== undefined, "counter"),
    ...when(isLock, "padlock"),
    ...when(isBuiltIn && store.form === "queue", "queue"),
    "lease",
    "deleted",
    ...when(isLock, "orphan"),
    "wire",
    "broken",
  ];
  const time: LegendLine[] = [
    "trail",
    ...when(isLock, "holds"),
    ...when(lab === undefined, "leases"),
    "leads",
    "stale",
    "index",
    ...when(isBuiltIn && lab?.system !== "kube-lease", "token"),
  ];
  return [
    ["services", when(Boolean(etcd?.services), "proxy", "servers", "forgetful")],
    ["clients", clients],
    ["raft", ["leader", "ring", "heartbeat", "message", "term", "dashed", "commit", "outcome"]],
    ["time", time],
  ];
}

export function Legend({ scene, onClose }: { readonly scene: Scene; readonly onClose: () => void }) {
  const { lang } = scene.language;
  const messages = LEGEND_MESSAGES[lang];
  const config = useRunState(({ spec }) => spec.config);
  const samples = samplesOf(scene.ruler);
  const groups = linesOf(scene, config).filter(([, lines]) => lines.length > 0);
  return (
    <Dialog wide title={PICTURE_MESSAGES[lang].help} close={CLUSTER_MESSAGES[lang].close} onClose={onClose}>
      {groups.map(([group, lines]) => (
        <section key={group} className={css["group"]} style={termStyle(1)} data-term="">
          <h3>{messages.groups[group]}</h3>
          <ul>
            {lines.map((line) => (
              <li key={line}>
                <div style={sizeStyle(SAMPLE)} aria-hidden>
                  <Marks of={samples[line] ?? []} />
                </div>
                {messages.lines[line]}
              </li>
            ))}
          </ul>
        </section>
      ))}
    </Dialog>
  );
}
