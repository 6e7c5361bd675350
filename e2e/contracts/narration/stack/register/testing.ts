/** A random session at the Raft page: requests between the faults. */
import type { Rng } from "../../../../../engine/base/rng.ts";
import { MS } from "../../../../../engine/index.ts";
import { pick } from "../faults.ts";
import type { Watched } from "../testing.ts";
import type { RegisterShown } from "./contract.ts";
import { someMember } from "./faults.ts";
import type { RegisterTruth } from "./truth.ts";

export async function requestAndSuffer(watched: Watched<RegisterTruth, RegisterShown>, rng: Rng) {
  const timeout = watched.view.timing.tick * watched.view.timing.electionTicks;
  let writes = 0;
  const request = () => {
    const member = rng.between(0, 7) === 0 ? null : someMember(rng, watched.view);
    const fields = { client: pick(rng, watched.view.clientIds), member, immediate: true } as const;
    if (rng.between(0, 1) === 0) watched.command({ type: "write", ...fields, value: `x=${++writes}` });
    else watched.command({ type: "read", ...fields, serializable: rng.between(0, 2) === 0 });
  };
  await watched.pass(3 * timeout);
  for (let round = 1; round <= 12; round++) {
    request();
    await watched.pass(rng.between(1, 20) * 4 * MS);
    if (round % 4 === 0) watched.heal();
    else watched.injectFault(rng);
    if (rng.between(0, 1) === 0) request();
    await watched.pass(pick(rng, [20 * MS, timeout, 3 * timeout]));
  }
  // A wiped disk may violate an invariant, after which the picture says little. So this fault comes last.
  const process = someMember(rng, watched.view);
  watched.command(...(["crash", "wipe", "restart"] as const).map((type) => ({ type, process })));
  await watched.pass(3 * timeout);
}
