import { type KeyboardEvent, memo } from "react";
import type { ProcessId, RequestView, WriteView } from "../../../engine/index.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { useView } from "../../playback/live/use.ts";
import type { StageLayout } from "./geometry.ts";
import css from "./stage.module.css";
import { shorten } from "./labels.ts";

/** `else`: a transaction whose failure branch ran. */
type ClientRequest = Omit<WriteView, "outcome"> & { readonly outcome: WriteView["outcome"] | "else" };

interface Props {
  readonly id: ProcessId;
  readonly layout: StageLayout;
  /** Focuses the write field, if the page has one. */
  readonly onWrite: (() => void) | undefined;
}

/** A client beside the ring, with its current step, the member that it talks to, and its last writes. */
export const Client = memo(function Client({ id, layout, onWrite }: Props) {
  const { text } = useLanguage();
  const client = useView((view) => view.clients.get(id) ?? null);
  const requests = useView((view) => view.etcd?.requests ?? null);
  const isConsole = useView((view) => view.etcd?.console?.id === id);
  const place = layout.places.get(id);
  if (client === null || place === undefined) return null;
  const { scale, clientsBelow } = layout;
  const { width, height } = layout.clientBox;
  const writes: readonly ClientRequest[] = requests === null ? client.writes : callsOf(requests, id);
  const waits = requests !== null && writes.at(-1)?.outcome === "pending";
  const step = text(`client.step.${waits ? "await" : client.step}`);
  const label =
    client.member === null
      ? text("client.label", { id, step })
      : text("client.label.member", { id, step, member: client.member });
  const latest = writes.slice(clientsBelow ? -1 : -3).reverse();
  const heard = latest.map((write) => `${write.value}: ${text(`write.outcome.${write.outcome}`)}`).join(", ");
  if (layout.compact) return <Tile id={id} name={heard === "" ? label : `${label}; ${heard}`} layout={layout} />;
  const actions =
    onWrite === undefined
      ? { role: "img" }
      : {
          role: "button",
          tabIndex: 0,
          onClick: onWrite,
          onKeyDown: (event: KeyboardEvent) => {
            if (event.key !== "Enter" && event.key !== " ") return;
            event.preventDefault();
            onWrite();
          },
        };
  const pad = 12 * scale;
  const tag = (clientsBelow ? 22 : 26) * scale;
  const left = pad + tag + 10 * scale;
  return (
    <g
      className={css["client"]}
      data-step={waits ? "await" : client.step}
      transform={`translate(${place.x - width / 2} ${place.y - height / 2})`}
      aria-label={heard === "" ? label : `${label}; ${heard}`}
      {...actions}
    >
      <rect className={css["box"]} width={width} height={height} rx={9 * scale} />
      <rect className={css["tag"]} x={pad} y={9 * scale} width={tag} height={tag} rx={7 * scale} />
      <text className={css["tagText"]} x={pad + tag / 2} y={9 * scale + tag / 2} fontSize={11.5 * scale}>
        {id}
      </text>
      {clientsBelow ? (
        <g transform={`translate(${left} ${height / 2})`}>
          {latest[0] === undefined ? (
            <text className={css["quiet"]} fontSize={10.5 * scale} dominantBaseline="central">
              {shorten(step, 9)}
            </text>
          ) : (
            <Outcome write={latest[0]} scale={scale} letters={5} />
          )}
        </g>
      ) : (
        <>
          <text x={left} y={20 * scale} fontSize={12 * scale}>
            {step}
          </text>
          <text className={css["quiet"]} x={left} y={35 * scale} fontSize={11 * scale}>
            {client.member === null
              ? isConsole
                ? text("client.yours")
                : ""
              : text("client.at", { member: client.member })}
          </text>
          {latest.length === 0 ? (
            <text className={css["quiet"]} x={pad} y={56 * scale} fontSize={11 * scale}>
              {text("write.none")}
            </text>
          ) : null}
          {latest.map((write, i) => (
            <g key={`${write.request} ${write.askedAt}`} transform={`translate(${pad} ${(51 + i * 15) * scale})`}>
              <Outcome write={write} scale={scale} letters={write.outcome === "done" ? 20 : 15} />
            </g>
          ))}
        </>
      )}
    </g>
  );
});

/** A process below the compact ring, drawn only as an end point for its messages. */
export function Tile({ id, name, layout }: Omit<Props, "onWrite"> & { readonly name: string }) {
  const place = layout.places.get(id);
  if (place === undefined) return null;
  const { width } = layout.clientBox;
  return (
    <g transform={`translate(${place.x} ${place.y})`} role="img" aria-label={name}>
      <title>{name}</title>
      <rect className={css["box"]} x={-width / 2} y={-width / 2} width={width} height={width} rx={width / 4} />
      <text className={css["tagText"]} fontSize={13 * layout.scale}>
        {id}
      </text>
    </g>
  );
}

/** Converts an etcd client's requests to the form used for register writes. */
function callsOf(requests: ReadonlyMap<string, RequestView>, id: ProcessId): readonly ClientRequest[] {
  const own = [...requests.values()].filter(({ client }) => client === id).slice(-3);
  return own.map(({ label, member, sentAt, outcome, error, entry, otherwise, id: call }) => ({
    request: Number(call.split("#")[1]),
    value: label,
    member,
    askedAt: sentAt,
    outcome: otherwise ? "else" : outcome === "failed" ? "refused" : outcome,
    why: error,
    entry,
  }));
}

const MARKS: Readonly<Record<ClientRequest["outcome"], string>> = {
  pending: "M0-3.6a3.6 3.6 0 1 0 .01 0",
  done: "M-4 .2-1.2 3 4.2-3",
  else: "M-3-4v5h7M1.5-1.5 4 1 1.5 3.5",
  refused: "M-3.2-3.2 3.2 3.2M3.2-3.2-3.2 3.2",
  unknown: "M-2.2-2.2a2.3 2.3 0 1 1 2.8 2.3Q0 .6 0 1.6M0 3.8v.2",
};

function Outcome({
  write,
  scale,
  letters,
}: {
  readonly write: ClientRequest;
  readonly scale: number;
  readonly letters: number;
}) {
  const { text } = useLanguage();
  return (
    <g className={css["outcome"]} data-outcome={write.outcome}>
      <path transform={`translate(${5 * scale} 0) scale(${scale})`} d={MARKS[write.outcome]} />
      {/* Uses `dy`, because in WebKit a tspan does not inherit the baseline. */}
      <text x={15 * scale} dy="0.35em" fontSize={11 * scale}>
        {shorten(write.value, letters)}
        {letters > 8 ? <tspan className={css["quiet"]}> {text(`write.outcome.${write.outcome}`)}</tspan> : null}
      </text>
    </g>
  );
}
