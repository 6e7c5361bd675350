/** While the run is paused, each message in flight is a dot on its link or wire, and can be held or dropped. */
import { tablesOf } from "../../../../engine/index.ts";
import { moveFocus } from "../../../shared/ui/focus.ts";
import { laneIds } from "../../../shared/view/facts.ts";
import { openingOf, type PictureProps } from "./controls.ts";
import { tokenFaces } from "../faces/token.ts";
import { along, centreOf, clamp, distance, lengthOf, mix } from "../marks/geometry.ts";
import { routeBetween } from "../scene/hop-routes.ts";
import { flag, pointStyle } from "./style.ts";
import css from "./tokens.module.css";

/** The ends of a route lie under a disc or on a card's edge. */
const CLEARANCE = 14;

export function Flights({ scene, controls }: PictureProps) {
  if (controls === undefined) return null;
  const { view, layout, model } = scene;
  const insetAt = (id: string): number => CLEARANCE + (laneIds(view).some((one) => one === id) ? layout.radius : 0);
  const tokens = model.tokensAreMessages && controls.flights.length > 0 ? tokenFaces(scene, false) : [];
  const placed = controls.flights.flatMap((flight) => {
    const { from, to, sentAt, arrivesAt, heldAt } = flight;
    // A message that has a token is not drawn a second time. Its button lies on the token.
    const token = tokens.find(({ id }) => {
      const leg = tablesOf(view)?.legs.get(id);
      return leg?.from === from && leg.to === to && leg.start === sentAt && leg.end === arrivesAt;
    });
    if (token !== undefined) return { flight, point: centreOf(token.box), isOnToken: true };
    const route = routeBetween(scene, from, to);
    if (route === null) return [];
    const part = arrivesAt === null ? 0 : clamp(((heldAt ?? view.at) - sentAt) / (arrivesAt - sentAt || 1), 0, 1);
    return {
      flight,
      point: along(route.path, mix(insetAt(from), lengthOf(route.path) - insetAt(to), part)),
      isOnToken: false,
    };
  });
  return (
    <div>
      {placed.map(({ flight, point, isOnToken }, i) => (
        <button
          key={flight.id}
          type="button"
          className={css["flight"]}
          style={pointStyle(point)}
          data-flight={flight.kind}
          data-on-token={flag(isOnToken)}
          data-on-member={flag(layout.lanes.some(({ disc }) => distance(disc, point) < layout.radius))}
          data-held={flag(flight.heldAt !== null)}
          tabIndex={i === 0 ? 0 : -1}
          title={controls.flightLabel(flight)}
          aria-label={controls.flightLabel(flight)}
          aria-haspopup="dialog"
          onClick={(event) => controls.openFlight(flight, openingOf(event))}
          onKeyDown={(event) => moveFocus(event, event.currentTarget.parentElement)}
        />
      ))}
    </div>
  );
}
