/** The diagram as accessible lists and tables: the answer, its causal chain, the bands and the events. */
import { useMemo, useState } from "react";
import { useStore } from "zustand";
import { intersects } from "../../../engine/api/explain.ts";
import { givenName, type Micros } from "../../../engine/index.ts";
import { Button } from "../../shared/ui/button.tsx";
import type { DiagramProps } from "./model.ts";
import css from "./view.module.css";

export function Steps({ model, charted: { narrator }, unseen }: DiagramProps & { readonly unseen?: boolean }) {
  const answer = useStore(model.store, (state) => state.answer);
  return answer === null ? null : (
    <ol className={unseen ? "sr-only" : css["steps"]}>
      {answer.steps.map(({ phrase }, place) => (
        <li key={place}>{narrator.phrase(phrase)}</li>
      ))}
    </ol>
  );
}

export function Lists({ model, charted }: DiagramProps) {
  const { reader, narrator, ribbons } = charted;
  const { strings } = narrator;
  const answer = useStore(model.store, (state) => state.answer);
  const from = useStore(model.store, ({ axis, window }) => Math.max(0, axis.toTime(window.from)));
  const to = useStore(model.store, ({ axis, window }) => axis.toTime(window.to));
  const events = useMemo(() => {
    const first = reader.eventFrom(from);
    return Array.from({ length: reader.eventFrom(to) - first }, (_, i) => first + i).filter((event) =>
      narrator.hasText(event),
    );
  }, [reader, narrator, from, to]);
  const ofEvent = (event: number): Row => ({ event, at: reader.at(event), what: narrator.event(event) });
  // A name that a user gave may also be a part of any word.
  const isNamedIn = (label: string, lane: number): boolean =>
    givenName(reader.chart.account.topology, reader.id(lane)) === undefined && label.includes(narrator.name(lane));
  const shared = { model, charted };
  return (
    <div className={css["lists"]}>
      <Steps {...shared} />
      {answer?.chains.map((chain) => (
        <Table key={chain.join()} {...shared} title={strings.causes} items={chain.toReversed()} rowOf={ofEvent} />
      ))}
      <Table
        {...shared}
        title={strings.states}
        items={ribbons.filter((ribbon) => intersects(ribbon, { from, to }))}
        rowOf={({ began, from, to, label, lane }) => ({
          event: began,
          at: from,
          what: `${isNamedIn(label, lane) ? "" : `${narrator.name(lane)}: `}${label} (${narrator.span(Math.min(to, reader.chart.endsAt) - from)})`,
        })}
      />
      <Table
        {...shared}
        title={`${strings.happened}, ${narrator.instant(from)} – ${narrator.instant(to)}`}
        items={events}
        rowOf={ofEvent}
      />
    </div>
  );
}

interface Row {
  readonly event: number;
  readonly at: Micros;
  readonly what: string;
}

const PAGE = 40;

function Table<Item>({
  model,
  charted: { narrator },
  title,
  items,
  rowOf,
}: DiagramProps & { readonly title: string; readonly items: readonly Item[]; readonly rowOf: (item: Item) => Row }) {
  const { strings } = narrator;
  const [wanted, setPage] = useState(0);
  const pages = Math.ceil(items.length / PAGE);
  const page = Math.max(0, Math.min(wanted, pages - 1));
  return pages === 0 ? null : (
    <div>
      <table>
        <caption>{title}</caption>
        <thead>
          <tr>
            <th>{strings.time}</th>
            <th colSpan={2}>{strings.what}</th>
          </tr>
        </thead>
        <tbody>
          {items
            .slice(page * PAGE, (page + 1) * PAGE)
            .map(rowOf)
            .map(({ event, at, what }, place) => (
              <tr key={place}>
                <td>
                  <Button look="quiet" onClick={() => model.go(at, event)}>
                    {narrator.instant(at, 4)}
                  </Button>
                </td>
                <th scope="row">{what}</th>
                <td>
                  <Button look="quiet" onClick={() => void model.ask({ about: "event", event, at })}>
                    {strings.why}
                  </Button>
                </td>
              </tr>
            ))}
        </tbody>
      </table>
      {pages === 1 ? null : (
        <p>
          <Button aria-disabled={page === 0} onClick={() => setPage(page - 1)}>
            {strings.earlier}
          </Button>{" "}
          {page + 1} / {pages}{" "}
          <Button aria-disabled={page === pages - 1} onClick={() => setPage(page + 1)}>
            {strings.later}
          </Button>
        </p>
      )}
    </div>
  );
}
