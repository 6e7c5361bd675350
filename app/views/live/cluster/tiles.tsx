/** The clients and the shared resource below the ring, drawn only as end points for their messages. */
import { clientName, etcdClientName, isTerminal, type ProcessId } from "../../../../engine/index.ts";
import type { Language } from "../../../i18n/language.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { useView } from "../../../playback/live/use.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { type StageLayout, TILE, tileWidth } from "./geometry.ts";
import { CLUSTER_MESSAGES } from "./messages.ts";
import css from "./stage.module.css";

export function Tile({ id, layout }: { readonly id: ProcessId; readonly layout: StageLayout }) {
  const language = useLanguage();
  // The tile has no room for "etcdctl".
  const name = useView((view) => tileName(view, id).replace(/^etcd/, ""));
  const believes = useView(({ lab }) => lab?.clients.find((client) => client.id === id)?.believes === true);
  const label = useView((view) => describe(language, view, id));
  const place = layout.places.get(id);
  if (place === undefined) return null;
  const [width, height] = [tileWidth(id) * layout.scale, TILE * layout.scale];
  return (
    <g
      className={css["tile"]}
      data-believes={believes ? "" : undefined}
      transform={`translate(${place.x} ${place.y})`}
      role="img"
      aria-label={label}
    >
      <title>{label}</title>
      <rect x={-width / 2} y={-height / 2} width={width} height={height} rx={height / 4} />
      <text fontSize={13 * layout.scale}>{name}</text>
    </g>
  );
}

function tileName({ lab, etcd }: Mirror, id: ProcessId): string {
  if (etcd !== null && isTerminal(etcd, id)) return etcdClientName(etcd, id);
  return lab?.clients.some((client) => client.id === id) === true ? clientName(id) : id;
}

function describe({ lang }: Language, view: Mirror, id: ProcessId): string {
  const { clients, lab } = view;
  if (lab?.resource?.id === id) return CLUSTER_MESSAGES[lang].resource;
  return CLUSTER_MESSAGES[lang].client(tileName(view, id), clients.get(id)?.member ?? null);
}
